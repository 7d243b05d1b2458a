/** The account commands that sellers and buyers have in common. */
import type { Command } from 'commander'
import { allPages } from '../../common/pages.ts'
import { plural } from '../../common/plural.ts'
import { readSecret } from '../../platform/terminal/secrets.ts'
import { oneLine } from '../../platform/terminal/style.ts'
import type { AccountClient, SessionRequest } from '../api/account-client.ts'
import type { AccountBody, ListedSessionBody, SessionBody } from '../api/bodies.ts'
import { addDataCommands } from './account/data.ts'
import { addEmailCommands } from './account/email.ts'
import { passwordFileHelp, readNewPassword, secretFrom } from './account/secrets.ts'
import { type CliContext, forgetSession } from './context.ts'
import { UsageError } from './failures.ts'
import {
  describeFields,
  printResult,
  printTable,
  type ShownColumn,
  say,
  shownTime,
} from './output.ts'
import { examples } from './program.ts'

type Context = CliContext<AccountClient<AccountBody>>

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
  addEmailCommands(program, context)
  addDataCommands(program, context)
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
      await logIn(context(), { username, password })
      printResult(
        context(),
        account,
        `Created account ${account.id} and logged in as ${account.username}.`,
      )
      sayStanding(account)
    })

  program
    .command('login <username>')
    .description('log in, also with your email address; asks for the password')
    .option('--password-file <file>', passwordFileHelp)
    .option('--stay', 'stay logged in: the session ends after 30 idle days')
    .addHelpText(
      'after',
      examples('login ann', 'login ann --stay', 'login ann --password-file ~/.ann-password'),
    )
    .action(async (username: string, { passwordFile, stay = false }) => {
      const password = await readSecret('Password', secretFrom(context(), passwordFile))
      const session = await logIn(context(), { username, password, stayLoggedIn: stay })
      const { idleTimeoutSeconds, account } = session
      const idle = `The session ends after ${idleText(idleTimeoutSeconds)}.`
      printResult(
        context(),
        { account, idleTimeoutSeconds },
        `Logged in as ${account.username}. ${idle}`,
      )
      sayStanding(account)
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
      const { standing: _, isBeingDeleted: _isBeingDeleted, ...plain } = account
      const fields = Object.entries(plain).map(([name, value]) => [name, String(value)])
      const standing = standingLines(account)
      if (standing.length > 0) fields.push(['standing', standing.join(' ')])
      printResult(context(), account, describeFields(Object.fromEntries(fields)))
    })
}

function idleText(seconds: number): string {
  const days = Math.floor(seconds / 86_400)
  return days === 0
    ? `${Math.round(seconds / 60)} idle minutes`
    : `${days} ${plural(days, 'idle day')}`
}

const standingTexts = {
  suspended: 'This account is suspended. It can only finish its open orders.',
  unapproved: 'The marketplace has yet to approve this account. Until then it can offer nothing.',
  refused:
    'The marketplace has declined your application. You can change your shop and ask it to look again, or delete the account.',
} as const

/** What keeps the account from trading. */
function standingLines({ standing, isBeingDeleted }: AccountBody): string[] {
  return [
    ...(standing ? [standingTexts[standing.state]] : []),
    ...(standing?.reason ? [`Reason: ${oneLine(standing.reason)}`] : []),
    ...(isBeingDeleted ? ['This account is erased as soon as its open orders have ended.'] : []),
  ]
}

function sayStanding(account: AccountBody): void {
  for (const line of standingLines(account)) say(line)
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
      const items = await allPages(await client.listSessions({ limit: 100 }), client.nextPage)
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
  return `Ended ${sessionsEnded} ${plural(sessionsEnded, 'other session')}.`
}

async function logIn(context: Context, request: SessionRequest): Promise<SessionBody> {
  const session = await context.client.login(request)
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
