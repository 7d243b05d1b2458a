/** What every command gets: the client, the session, and what is known about them. */
import type { SessionFile, ShownCart } from '../../platform/terminal/session-file.ts'
import type { AccountClient } from '../api/account-client.ts'
import type { SeenIds } from './seen-ids.ts'

/** How to reach the servers of a role. */
export type ServerAddresses = {
  /** Base URLs. */
  readonly servers: readonly string[]
  /** The certificates to trust (PEM), if the servers have their own authority. */
  readonly ca: string | undefined
}

export type Role = 'seller' | 'buyer'

type AnyClient = AccountClient<unknown>

export type CliContext<Client extends AnyClient = AnyClient> = TypedContext & {
  readonly role: Role
  readonly client: Client
  /** Of all prices. Servers tell it at the login. */
  currency: string | undefined
  /** Servers tell them with every answer. Undefined: none has. */
  readonly currencyDecimals: number | undefined
  json: boolean
  readonly sessionFile: SessionFile
  /** Undefined: nobody is logged in. */
  username: string | undefined
  /** Undefined: not known, or a seller. */
  unitsInCart: number | undefined
  /** The cart that was shown last. Undefined: none in this session, or a seller. */
  shownCart: ShownCart | undefined
  /** The path of the page after the last one shown. */
  nextPage: string | undefined
  readonly seen: SeenIds
  /** What a command is waiting for, if it knows more than the name of the server. */
  waitingFor: string | undefined
}

export type TypedContext = {
  /** For a till, with the number of its store. */
  readonly role: Role | 'portal' | `till${string}`
  /**
   * Whether the command was typed at our prompt. If so, it cannot read secrets from standard input.
   */
  readonly inPrompt: boolean
  /** The value of --server, if it was given. */
  readonly server?: string | undefined
}

/** A command as people have to type it: at our prompt without `./agora buyer`. */
export function asTyped({ inPrompt, role, server }: TypedContext, words: string): string {
  if (inPrompt) return words
  return `./agora ${role} ${server === undefined ? '' : `--server ${server} `}${words}`
}

/** Removes the session with this token, which has ended. */
export function forgetSession(context: CliContext, token: string | undefined): void {
  const { client, sessionFile } = context
  if (token !== undefined) sessionFile.removeIfOf(token)
  client.token = undefined
  context.username = undefined
  context.unitsInCart = undefined
  context.shownCart = undefined
}
