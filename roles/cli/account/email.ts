/** The commands for the e-mail address, and for a forgotten password. */
import type { Command } from 'commander'
import { readSecret } from '../../../platform/terminal/secrets.ts'
import type { EmailBody } from '../../api/account-bodies.ts'
import { ApiProblem } from '../../api/api-problem.ts'
import { asTyped, type CliContext } from '../context.ts'
import { UsageError } from '../failures.ts'
import { printResult } from '../output.ts'
import { examples } from '../program.ts'
import {
  linkFileHelp,
  passwordFileHelp,
  readLinkToken,
  readNewPassword,
  secretFrom,
} from './secrets.ts'

export function addEmailCommands(program: Command, context: () => CliContext): void {
  addAddressCommands(program, context)
  addResetCommands(program, context)
}

function addAddressCommands(program: Command, context: () => CliContext): void {
  program
    .command('email')
    .description('show your email address')
    .action(async () => printEmail(context(), await context().client.email()))

  program
    .command('set-email <address>')
    .description('send a link to this address, which confirms it as yours; asks for the password')
    .option('--password-file <file>', passwordFileHelp)
    .addHelpText('after', examples('set-email ann@example.com'))
    .action(async (email: string, { passwordFile }) => {
      const password = await readSecret('Password', secretFrom(context(), passwordFile))
      const { client } = context()
      await client.setEmail({ email, password })
      printEmail(context(), await client.email())
    })

  program
    .command('confirm-email')
    .description('confirm your email address; asks for the link in the email')
    .option('--link-file <file>', linkFileHelp)
    .action(async ({ linkFile }) => {
      const token = await readLinkToken(context(), linkFile)
      await context()
        .client.confirmEmail({ token })
        .catch((error: unknown) => {
          if (!(error instanceof ApiProblem && error.code === 'WRONG_PASSWORD')) throw error
          const login = asTyped(context(), 'login ADDRESS')
          throw new UsageError(`Log in to the account that has signed up with it first: ${login}`)
        })
      printResult(context(), { confirmed: true }, 'Confirmed your email address.')
    })

  program
    .command('remove-email')
    .description('remove your email address; asks for the password')
    .option('--password-file <file>', passwordFileHelp)
    .action(async ({ passwordFile }) => {
      const password = await readSecret('Password', secretFrom(context(), passwordFile))
      await context().client.removeEmail({ password })
      printEmail(context(), { address: null, pending: null })
    })
}

function printEmail(context: CliContext, email: EmailBody): void {
  const { address, pending, signedUpWith } = email
  const typed = (words: string): string => asTyped(context, words)
  const none = `You have no email address, so you cannot reset a forgotten password.\nSet one: ${typed('set-email ADDRESS')}`
  const lines = [
    ...(address === null ? [] : [`Mails go to ${address}.`]),
    ...(pending === null
      ? []
      : [
          `${pending} is not confirmed yet.`,
          ...(signedUpWith ? [`Until then, log in with ${signedUpWith}.`] : []),
          `Open the link that is sent there, or paste it: ${typed('confirm-email')}`,
        ]),
  ]
  printResult(context, email, lines.join('\n') || none)
}

function addResetCommands(program: Command, context: () => CliContext): void {
  program
    .command('forgot-password <username>')
    .description('ask for a link that resets the password; your email address works, too')
    .addHelpText('after', examples('forgot-password ann', 'forgot-password ann@example.com'))
    .action(async (usernameOrEmail: string) => {
      await context().client.askForPasswordReset({ usernameOrEmail })
      const lines = [
        'If that account has an address for resets, a link is on its way.',
        `Within an hour, open it or paste it: ${asTyped(context(), 'reset-password')}`,
      ]
      printResult(context(), { asked: true }, lines.join('\n'))
    })

  program
    .command('reset-password')
    .description('set a new password, and end all sessions; asks for the link in the email')
    .option('--link-file <file>', linkFileHelp)
    .option('--new-password-file <file>', 'read the new password from the first line of this file')
    .option('--card-last4 <digits>', 'of a card that has paid, if the email asks for them')
    .action(async ({ linkFile, newPasswordFile, cardLast4 }) => {
      if (linkFile === '-' && newPasswordFile === '-') {
        throw new UsageError('The link and the password cannot both come from standard input.')
      }
      const token = await readLinkToken(context(), linkFile)
      const newPassword = await readNewPassword(
        'New password (8 to 128 characters)',
        secretFrom(context(), newPasswordFile, '--new-password-file FILE'),
      )
      await context().client.resetPassword({ token, newPassword, cardLast4 })
      const next = `Log in: ${asTyped(context(), 'login NAME')}`
      printResult(context(), { reset: true }, `Set the password, and ended all sessions. ${next}`)
    })
}
