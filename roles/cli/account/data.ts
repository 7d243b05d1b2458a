/** The commands that download the data of an account, and delete the account. */
import type { Command } from 'commander'
import { saveFile } from '../../../platform/atomic-file.ts'
import { confirm } from '../../../platform/terminal/confirm.ts'
import { readSecret } from '../../../platform/terminal/secrets.ts'
import { writeFileContent } from '../../../platform/terminal/style.ts'
import type { AccountClient } from '../../api/account-client.ts'
import type { AccountBody } from '../../api/bodies.ts'
import { asTyped, type CliContext, forgetSession } from '../context.ts'
import { ifInDoubt, UsageError } from '../failures.ts'
import { printResult, say } from '../output.ts'
import { examples } from '../program.ts'
import { passwordFileHelp, secretFrom } from './secrets.ts'

type Context = CliContext<AccountClient<AccountBody>>

export function addDataCommands(program: Command, context: () => Context): void {
  program
    .command('download-data <file>')
    .description('write all that is kept about you to a JSON file (- is standard output)')
    .addHelpText('after', examples('download-data my-data.json'))
    .action((file: string) => download(file, context()))

  program
    .command('delete-account')
    .description('delete your account for good; asks whether you are sure, and for the password')
    .option('--yes', 'do not ask whether you are sure')
    .option('--password-file <file>', passwordFileHelp)
    .action(async ({ yes, passwordFile }) => {
      if (!yes && !(await isSure(context()))) return say('Nothing was deleted.')
      const password = await readSecret('Password', secretFrom(context(), passwordFile))
      await deleteAccount(password, context())
    })
}

async function download(file: string, context: Context): Promise<void> {
  // Nothing is written before all of it is here.
  const text = `${JSON.stringify(await context.client.downloadData(), null, 2)}\n`
  if (file === '-') return writeFileContent(text)
  saveFile(file, text)
  printResult(context, { file }, `Wrote your data to ${file}.`)
}

async function isSure({ client }: Context): Promise<boolean> {
  if (!process.stdin.isTTY) {
    throw new UsageError('This cannot be undone, and there is no terminal to ask at. Add --yes.')
  }
  const { username } = await client.me()
  return await confirm(`Delete the account ${username}? This cannot be undone.`)
}

async function deleteAccount(password: string, context: Context): Promise<void> {
  const { client } = context
  const waitsFor = await client.deleteAccount({ password }).catch((error: unknown) => {
    throw ifInDoubt(error, `See whether the deletion has begun: ${asTyped(context, 'whoami')}`)
  })
  const { openOrderIds, hasPurchasesUnderWay } = waitsFor
  const open = [
    ...(hasPurchasesUnderWay ? ['purchases that are under way'] : []),
    ...openOrderIds.map((id) => `order ${id}`),
  ]
  if (open.length > 0) {
    const lines = [
      'Your account can only finish what is open, and is erased after that.',
      `It waits for: ${open.join(', ')}. See them: ${asTyped(context, 'orders')}`,
    ]
    return printResult(context, waitsFor, lines.join('\n'))
  }
  forgetSession(context, client.token)
  context.seen.forget()
  printResult(context, waitsFor, 'Your account is erased within seconds. You are logged out.')
}
