/** `./agora mail test`: mails the operator as the running marketplace would. */
import { plannedCluster } from '../cluster/cluster.ts'
import { testLetter } from '../cluster/notices/letter.ts'
import { routeOf, senderOf } from '../cluster/notices/send.ts'
import { withOffice } from '../cluster/office/calls.ts'
import { hideSecrets } from '../../platform/secrets/hide.ts'
import { type ExitCode, exitCodes } from '../../platform/terminal/exit-codes.ts'
import { printResult, say } from '../../roles/cli/output.ts'
import type { OfficeFlags } from './flags.ts'

/** It needs no running cluster, and does not count as the mail of its hour. */
export async function sendTestMail({ dataDir, json = false }: OfficeFlags): Promise<ExitCode> {
  const cluster = plannedCluster(dataDir)
  const route = routeOf(cluster.config)
  if (typeof route === 'string') {
    say(`No email was sent, because ${route} is not set. Set it in .env: docs/operating/mail.md`)
    return exitCodes.usage
  }
  const { signal } = new AbortController()
  const delivery = await withOffice(cluster, (office) =>
    senderOf(route, office)(testLetter, signal),
  )
  if (delivery.kind !== 'sent') {
    say(`The email to ${route.to} has failed. ${hideSecrets(delivery.problem)}`)
    say('Check SMTP_URL, MAIL_FROM and OPERATOR_EMAIL. ./agora doctor may say more.')
    return exitCodes.error
  }
  printResult({ json }, { to: route.to }, `The mail server has taken a test email to ${route.to}.`)
  return exitCodes.ok
}
