/** Runs one command, or a prompt for the same commands. */
import { join } from 'node:path'
import { impliedDecimals } from '../../common/money.ts'
import { closing } from '../../platform/closing.ts'
import { type ExitCode, exitCodes } from '../../platform/terminal/exit-codes.ts'
import { HistoryFile } from '../../platform/terminal/history-file.ts'
import { progress } from '../../platform/terminal/progress.ts'
import { SessionFile } from '../../platform/terminal/session-file.ts'
import { describeWriteError, whyNotKept } from '../../platform/terminal/state-folder.ts'
import type { AccountClient } from '../api/account-client.ts'
import { ApiProblem } from '../api/api-problem.ts'
import type { ClientOptions } from '../api/http-client.ts'
import { type CliContext, forgetSession, type Role, type ServerAddresses } from './context.ts'
import { reportFailure } from './failures.ts'
import { type AddCommands, createProgram } from './program.ts'
import { Interruption, runPrompt } from './prompt.ts'
import { say } from './output.ts'
import { SeenIds } from './seen-ids.ts'

export type CliDefinition<Client extends AccountClient<unknown>> = {
  readonly role: Role
  readonly createClient: (options: ClientOptions) => Client
  readonly addCommands: AddCommands<CliContext<Client>>
  /** Example commands for beginners. */
  readonly firstSteps: readonly string[]
  /** Called before each prompt, to find out what it shows. */
  readonly beforePrompt?: (context: CliContext<Client>) => Promise<void>
}

export type CliEnvironment = {
  /** The folder for sessions and histories: ~/.local/state/agora. */
  readonly stateDir: string
  /** Throws UsageError if it cannot find out. */
  readonly locate: (flags: ServerFlags) => ServerAddresses
  /** For a login of 0.1.0, which has not stored the currency. */
  readonly findCurrency?: (flags: ServerFlags) => string
}

/** Where the servers are. */
export type ServerFlags = {
  /** Their addresses, with commas between them. */
  readonly server?: string | undefined
  /** A file with the certificates to trust. */
  readonly ca?: string | undefined
  /** The data directory of a cluster on this machine. */
  readonly dataDir?: string | undefined
}

type Flags = ServerFlags & { readonly json: boolean; readonly profile: string }

/**
 * How often to check that the server is alive. A check takes up to one second, so the client leaves
 * a server that hangs after 2.5 s.
 */
const PROBE_INTERVAL_MS = 1_500

/** Resolves with the exit code. */
export async function runCommandLine<Client extends AccountClient<unknown>>(
  definition: CliDefinition<Client>,
  environment: CliEnvironment,
  words: readonly string[],
): Promise<ExitCode> {
  using runner = closing(new Runner(definition, environment))
  return await runner.run(words)
}

class Runner<Client extends AccountClient<unknown>> {
  readonly #definition: CliDefinition<Client>
  readonly #environment: CliEnvironment
  #flags: Flags = { json: false, profile: 'default' }
  #context: CliContext<Client> | undefined
  #inPrompt = false
  /** Whether the prompt was opened with --json. */
  #jsonThroughout = false
  readonly #interruption = new Interruption()

  constructor(definition: CliDefinition<Client>, environment: CliEnvironment) {
    this.#definition = definition
    this.#environment = environment
  }

  async run(words: readonly string[]): Promise<ExitCode> {
    try {
      const program = this.#program()
      const { operands, unknown } = program.parseOptions([...words])
      if (operands.length > 0 || unknown.length > 0) return (await this.#runOne(words)).code
      this.#readFlags(program.opts())
      this.#jsonThroughout = this.#flags.json
      this.#inPrompt = true
      return await this.#prompt()
    } catch (error) {
      return this.#report(error)
    }
  }

  #prompt(): Promise<ExitCode> {
    const { beforePrompt } = this.#definition
    const context = this.#opened()
    return runPrompt({
      context,
      history: new HistoryFile(this.#stateFile('history')),
      program: () => this.#program(),
      runOne: (typed) => this.#interruption.during(() => this.#runOne(typed)),
      beforePrompt: async () => beforePrompt?.(context),
    })
  }

  /** The completion of shells reads files with the same names. */
  #stateFile(kind: 'history' | 'ids'): string {
    const name = `${this.#definition.role}-${encodeURIComponent(this.#flags.profile)}.${kind}`
    return join(this.#environment.stateDir, name)
  }

  close(): void {
    this.#context?.client.close()
  }

  /** `understood`: whether the line was a valid command. */
  async #runOne(words: readonly string[]): Promise<{ code: ExitCode; understood: boolean }> {
    const program = this.#program()
    let understood = false
    program.hook('preAction', (_program, command) => {
      understood = true
      this.#readFlags(command.optsWithGlobals())
    })
    try {
      await program.parseAsync([...words], { from: 'user' })
      return { code: exitCodes.ok, understood: true }
    } catch (error) {
      progress.stop()
      // 401 means that the session has ended, except after a wrong password.
      const hasEnded =
        error instanceof ApiProblem && error.status === 401 && error.code !== 'BAD_CREDENTIALS'
      if (hasEnded && this.#context !== undefined) {
        forgetSession(this.#context, this.#context.client.token)
      }
      const code = this.#report(error)
      const why = hasEnded && !this.#inPrompt ? whyNotKept(this.#environment.stateDir) : undefined
      if (why !== undefined) this.#sayNotKept(why)
      // `help` also ends here, without an error.
      return { code, understood: understood || code === exitCodes.ok }
    } finally {
      progress.stop()
      this.#saveShown()
    }
  }

  /** Saves what was shown: the ids for completion, and the cart for a later `buy`. */
  #saveShown(): void {
    if (this.#context === undefined) return
    const { client, seen, sessionFile, shownCart } = this.#context
    // Somebody at a prompt has seen only what this prompt has shown.
    if (!this.#inPrompt && shownCart !== undefined) {
      sessionFile.saveShownCart(client.token, shownCart)
    }
    try {
      seen.save()
    } catch {
      // Shells then complete fewer ids. If the session cannot be stored either, the user is told.
    }
  }

  #sayNotKept(why: string): void {
    const { role } = this.#definition
    say(
      this.#inPrompt
        ? `The session ends with this prompt: ${why}. To store it elsewhere, set XDG_STATE_HOME.`
        : `Sessions cannot be stored: ${why}. Log in at the prompt (./agora ${role}), or set ` +
            'XDG_STATE_HOME to another folder.',
    )
  }

  #report(error: unknown): ExitCode {
    const { role } = this.#definition
    const { json, server } = this.#flags
    return reportFailure(error, { json, server, role, inPrompt: this.#inPrompt })
  }

  #program() {
    const { role, addCommands, firstSteps } = this.#definition
    const context = (): CliContext<Client> => this.#opened()
    return createProgram({ role, addCommands, firstSteps, context, inPrompt: this.#inPrompt })
  }

  #readFlags(given: Partial<Flags>): void {
    const { profile, server, ca, dataDir } = { ...this.#flags, ...given }
    const json = given.json === true || this.#jsonThroughout
    this.#flags = { json, profile, server, ca, dataDir }
    if (this.#context !== undefined) this.#context.json = this.#flags.json
  }

  #opened(): CliContext<Client> {
    this.#context ??= this.#open()
    return this.#context
  }

  #open(): CliContext<Client> {
    const { role, createClient } = this.#definition
    const { json, profile, server } = this.#flags
    const { locate, findCurrency, stateDir: folder } = this.#environment
    const { servers, ca } = locate(this.#flags)
    const onWriteError = (error: unknown): void =>
      this.#sayNotKept(whyNotKept(folder) ?? describeWriteError(folder, error))
    const sessionFile = new SessionFile({ folder, role, servers, profile, onWriteError })
    const stored = sessionFile.read()
    const silent = new Set<string>()
    const client = createClient({
      servers,
      ca,
      token: stored?.token,
      probeIntervalMs: PROBE_INTERVAL_MS,
      signal: this.#interruption.signal,
      onServerChange: ({ from }) => silent.add(from),
      onCall: () => {
        silent.clear()
        const isNobodyThere = (): boolean => silent.size === servers.length
        return progress.begin(
          () =>
            context.waitingFor ??
            (isNobodyThere() ? nobodyAnswers(server) : waitingFor(client.server)),
        )
      },
    })
    const context: CliContext<Client> = {
      client,
      role,
      server,
      currency: stored && (stored.currency ?? findCurrency?.(this.#flags)),
      get currencyDecimals() {
        const { currency } = context
        return client.currencyDecimals ?? (currency ? impliedDecimals(currency) : undefined)
      },
      inPrompt: this.#inPrompt,
      json,
      sessionFile,
      username: stored?.username,
      unitsInCart: undefined,
      shownCart: stored?.shownCart,
      nextPage: undefined,
      seen: new SeenIds(this.#stateFile('ids')),
      waitingFor: undefined,
    }
    return context
  }
}

function nobodyAnswers(given: string | undefined): string {
  const advice = given === undefined ? ' If the cluster is not running: npm start' : ''
  return `No server has answered yet.${advice}`
}

function waitingFor(server: string): string {
  return `Waiting for ${server.replace(/^https?:\/\//, '')}`
}
