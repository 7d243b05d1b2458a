/** The account commands that sellers and buyers have in common. */
import type { Command } from 'commander'
import { readNewSecret, readSecret, type SecretSource } from '../../platform/terminal/secrets.ts'
import { type AccountClient, withNextPages } from '../api/account-client.ts'
import type { AccountBody, ListedSessionBody } from '../api/bodies.ts'
import { type CliContext, forgetSession } from './context.ts'
import { UsageError } from './failures.ts'
import { describeFields, printResult, printTable, type ShownColumn, shownTime } from './output.ts'
import { examples } from './program.ts'

type Context = CliContext<AccountClient<AccountBody>>

const passwordFileHelp = 'read the password from the first line of this file (- is standard input)'

const sessionColumns: readonly ShownColumn<ListedSessionBody>[] = [
  { title: 'session', value: ({ id }) => id, idOf: 'session' },
  { title: 'started', value: ({ startedAt }) => (startedAt === null ? '' : shownTime(startedAt)) },
  {
    title: 'last active',
    value: ({ current, lastActiveAt }) => (current ? 'this session' : shownTime(lastActiveAt)),
  },
  { title: 'address', value: ({ address }) => address ?? '' },
  { title: 'program', value: ({ program }) => program ?? '', mayCut: true },
]

export function addAccountCommands(program: Command, context: () => Context): void {
  program.commandsGroup('Account:')
  addLoginCommands(program, context)
  addPasswordCommand(program, context)
  addSessionCommands(program, context)
}

function addLoginCommands(program: Command, context: () => Context): void {
  program
    .command('create-account <username>')
    .description('create an account and log in; asks for a password')
    .option('--name <name>', 'name to show to others (default: the username)')
    .option('--password-file <file>', passwordFileHelp)
    .addHelpText('after', examples('create-account ann', "create-account ann --name 'Ann Lee'"))
    .action(async (username: string, { name, passwordFile }) => {
      const source = secretFrom(context(), passwordFile)
      const password = await readNewPassword('Password (8 to 128 characters)', source)
      const { client } = context()
      const account = await client.createAccount({
        username,
        password,
        ...(name === undefined ? {} : { name }),
      })
      await logIn(context(), username, password)
      printResult(
        context(),
        account,
        `Created account ${account.id} and logged in as ${account.username}.`,
      )
    })

  program
    .command('login <username>')
    .description('log in; asks for the password')
    .option('--password-file <file>', passwordFileHelp)
    .addHelpText('after', examples('login ann', 'login ann --password-file ~/.ann-password'))
    .action(async (username: string, { passwordFile }) => {
      const password = await readSecret('Password', secretFrom(context(), passwordFile))
      const session = await logIn(context(), username, password)
      const { idleTimeoutSeconds, account } = session
      const idle = `The session ends after ${Math.round(idleTimeoutSeconds / 60)} idle minutes`
      printResult(
        context(),
        { account, idleTimeoutSeconds },
        `Logged in as ${account.username}. ${idle}`,
      )
    })

  program
    .command('logout')
    .description('log out')
    .action(async () => {
      const { client } = context()
      const { token } = client
      await client.logout()
      forgetSession(context(), token)
      context().seen.forget()
      printResult(context(), { loggedOut: true }, 'Logged out.')
    })

  program
    .command('whoami')
    .description('show who is logged in')
    .action(async () => {
      const account = await context().client.me()
      const fields = Object.entries(account).map(([name, value]) => [name, String(value)])
      printResult(context(), account, describeFields(Object.fromEntries(fields)))
    })
}

function addPasswordCommand(program: Command, context: () => Context): void {
  program
    .command('change-password')
    .description('change the password, and end all other sessions; asks for both passwords')
    .option('--password-file <file>', 'read the current password from the first line of this file')
    .option('--new-password-file <file>', 'read the new password from the first line of this file')
    .addHelpText(
      'after',
      examples('change-password', 'change-password --password-file old --new-password-file new'),
    )
    .action(async ({ passwordFile, newPasswordFile }) => {
      if (passwordFile === '-' && newPasswordFile === '-') {
        throw new UsageError('Only one of the two passwords can come from standard input.')
      }
      const currentPassword = await readSecret(
        'Current password',
        secretFrom(context(), passwordFile),
      )
      const newPassword = await readNewPassword(
        'New password (8 to 128 characters)',
        secretFrom(context(), newPasswordFile, '--new-password-file FILE'),
      )
      const { client } = context()
      const changed = await client.changePassword({ currentPassword, newPassword })
      printResult(context(), changed, `Changed the password. ${endedText(changed)}`)
    })
}

function addSessionCommands(program: Command, context: () => Context): void {
  program
    .command('sessions')
    .description('list where you are logged in, newest first')
    .action(async () => {
      const { client } = context()
      const { items } = await withNextPages(client, await client.listSessions({ limit: 100 }))
      printTable(context(), { items, next: null }, items, sessionColumns, '')
    })

  program
    .command('end-session <session>')
    .description('log out one of your sessions')
    .addHelpText('after', examples('end-session 5f2b9c0de1a47386'))
    .action(async (sessionId: string) => {
      await context().client.endSession(sessionId)
      printResult(context(), { ended: sessionId }, `Ended session ${sessionId}.`)
    })

  program
    .command('end-other-sessions')
    .description('log out everywhere except here')
    .action(async () => {
      const result = await context().client.endOtherSessions()
      printResult(context(), result, endedText(result))
    })
}

function endedText({ sessionsEnded }: { readonly sessionsEnded: number }): string {
  if (sessionsEnded === 0) return 'There were no other sessions.'
  return `Ended ${sessionsEnded} other session${sessionsEnded === 1 ? '' : 's'}.`
}

function secretFrom(
  { inPrompt }: { readonly inPrompt: boolean },
  file: string | undefined,
  flag = '--password-file FILE',
): SecretSource {
  if (inPrompt && file === '-') {
    throw new UsageError('The prompt reads standard input, so the password must be in a file.')
  }
  return { file, flag }
}

async function readNewPassword(question: string, source: SecretSource): Promise<string> {
  // Loaded late, because most commands ask nothing.
  const { password: rule } = await import('../api/fields.ts')
  return await readNewSecret(question, { ...source, rule })
}

async function logIn(context: Context, typed: string, password: string) {
  const session = await context.client.login({ username: typed, password })
  // Usernames have many spellings.
  const { username } = session.account
  if (username !== context.username) context.seen.forgetPrivate()
  context.username = username
  context.nextPage = undefined
  context.unitsInCart = undefined
  context.shownCart = undefined
  context.currency = session.currency
  context.sessionFile.write({ token: session.token, username, currency: session.currency })
  return session
}
