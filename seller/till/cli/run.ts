/** `./agora till 3`: runs one command, or a prompt for the same commands. */
import { join, resolve } from 'node:path'
import { Option } from 'commander'
import { AppError, errorTable } from '../../../common/errors.ts'
import { type ExitCode, exitCodes } from '../../../platform/terminal/exit-codes.ts'
import { HistoryFile } from '../../../platform/terminal/history-file.ts'
import { progress } from '../../../platform/terminal/progress.ts'
import { ApiProblem } from '../../../roles/api/api-problem.ts'
import { asTyped } from '../../../roles/cli/context.ts'
import { reportFailure, UsageError } from '../../../roles/cli/failures.ts'
import { alertUser } from '../../../roles/cli/lines.ts'
import { printResult, say } from '../../../roles/cli/output.ts'
import { commandsOf, createProgram } from '../../../roles/cli/program.ts'
import { readCommands } from '../../../roles/cli/prompt.ts'
import type { CliEnvironment } from '../../../roles/cli/run.ts'
import { itemsWithCode } from '../codes.ts'
import { type OpenTill, openTill } from '../connect.ts'
import { hasJournal } from '../journal.ts'
import type { Warning } from '../view.ts'
import { diskWarnings } from '../warnings.ts'
import { addCounterCommands } from './counter.ts'
import { type Context, catchUp, itemsNow, promptText, sayNeeds, statusNow } from './context.ts'
import { newAlerts } from './orders.ts'
import { addRunningCommands } from './running.ts'
import { sellScanned } from './selling.ts'

const definition = {
  description: 'The till of a store. It sells with or without a network.',
  addCommands: (...given: Parameters<typeof addCounterCommands>) => {
    addCounterCommands(...given)
    addRunningCommands(...given)
  },
  flags: () => [
    new Option('--dir <folder>', 'where it keeps its sales (default: ~/.local/state/agora/till-N)'),
  ],
  firstSteps: ['connect', 'stock', 'sell 2-1', 'orders', 'page'],
} as const

const diskErrors = ['EACCES', 'EPERM', 'EROFS', 'ENOSPC']

/** For shell completion. */
export const commands = () => commandsOf({ ...definition, role: 'till' })

/** Resolves with the exit code. */
export async function runCli(words: readonly string[], environment: CliEnvironment) {
  const [first = '', ...rest] = words
  if (/^[1-9]\d{0,14}$/.test(first)) return await new Runner(Number(first), environment).run(rest)
  if (words.some((word) => ['help', '--help', '-h'].includes(word))) {
    return await new Runner(undefined, environment).run(words)
  }
  say('Which store? Give its number first: ./agora till 3   Your stores: ./agora seller stores')
  return exitCodes.usage
}

class Runner {
  readonly #storeId: number | undefined
  readonly #environment: CliEnvironment
  #flags: { readonly json?: true; readonly dir?: string } = {}
  #json = false
  #inPrompt = false
  #opened: OpenTill | undefined
  readonly #commandNames = ['help', 'exit', 'quit', ...commands().commands.map(({ name }) => name)]
  /** The warnings that still hold, and have been said. */
  #said: readonly Warning['code'][] = []
  readonly #alerted = new Set<string>()

  constructor(storeId: number | undefined, environment: CliEnvironment) {
    this.#storeId = storeId
    this.#environment = environment
  }

  async run(words: readonly string[]): Promise<ExitCode> {
    try {
      const outer = this.#program()
      const { operands, unknown } = outer.parseOptions([...words])
      this.#flags = outer.opts()
      if (operands.length > 0 || unknown.length > 0) return (await this.#runOne(words)).code
      return await this.#prompt()
    } catch (error) {
      return this.#report(error)
    } finally {
      this.#opened?.close()
    }
  }

  async #prompt(): Promise<ExitCode> {
    const { till, link } = this.#open()
    this.#inPrompt = true
    await catchUp(this.#context())
    void link.keepInTouch((error) => this.#report(error))
    if (process.stdin.isTTY) say('Scan a code to sell one unit, or type help for all commands.')
    sayNeeds(this.#context())
    this.#sayWarnings()
    alertUser(this.#alerts())
    const code = await readCommands({
      text: () => promptText(statusNow(this.#context())),
      redrawsEveryMs: 500,
      alerts: () => this.#alerts(),
      history: new HistoryFile(join(this.#folder(), 'history')),
      valuesOf: (name) => {
        const { orders, shelves } = till.books.floor
        return [...(name === 'order' ? orders : shelves).keys()].map(String)
      },
      program: () => this.#program(),
      runOne: (typed) => this.#runOne(typed),
      runOther: (line) => this.#scan(line.trim()),
    })
    if (till.books.pending.length > 0) await catchUp(this.#context())
    return code
  }

  async #runOne(words: readonly string[]) {
    let understood = false
    const program = this.#program().hook('preAction', (given) => {
      understood = true
      this.#json = this.#flags.json === true || given.opts().json === true
    })
    const code = await program.parseAsync([...words], { from: 'user' }).then(
      () => exitCodes.ok,
      (error) => this.#report(error),
    )
    progress.stop()
    if (code !== exitCodes.error) this.#sayWarnings()
    if (code !== exitCodes.error) alertUser(this.#alerts())
    return { code, understood: understood || code === exitCodes.ok }
  }

  /** Undefined: this line of the prompt is not what a scanner types. A command wins over a code. */
  async #scan(line: string): Promise<ExitCode | undefined> {
    const [first = ''] = line.split(/\s/)
    if (line === '' || this.#commandNames.includes(line)) return undefined
    this.#json = this.#flags.json === true
    try {
      const isKnown = itemsWithCode(line, itemsNow(this.#context())).length > 0
      // A word in small letters is more likely a mistyped command than an unknown code.
      if (!isKnown && (line !== first || !/^(?=\w).*[\dA-Z]/.test(line))) return undefined
      await sellScanned(line, this.#context())
      this.#sayWarnings()
      alertUser(this.#alerts())
      return exitCodes.ok
    } catch (error) {
      return this.#report(error)
    } finally {
      progress.stop()
    }
  }

  #alerts(): string[] {
    const storeId = this.#opened?.till.books.facts.connection?.storeId
    return this.#opened && storeId === this.#storeId
      ? newAlerts(this.#context(), this.#alerted)
      : []
  }

  /** A prompt says each one once, and then reminds of it in its text. */
  #sayWarnings(): void {
    const warnings = this.#opened?.warnings() ?? []
    for (const { code, text } of warnings) if (!this.#said.includes(code)) say(`Warning: ${text}`)
    this.#said = warnings.map(({ code }) => code)
  }

  #typed() {
    return { role: `till ${this.#storeId ?? 'STORE'}`, inPrompt: this.#inPrompt } as const
  }

  #program() {
    return createProgram({ ...definition, ...this.#typed(), context: () => this.#context() })
  }

  #folder(): string {
    return resolve(this.#flags.dir ?? join(this.#environment.stateDir, `till-${this.#storeId}`))
  }

  #context(): Context {
    const storeId = this.#storeId
    if (storeId === undefined) throw new UsageError('Give the number of the store first.')
    const { dir } = this.#flags
    const open = (): OpenTill => this.#open()
    return {
      storeId,
      folder: this.#folder(),
      json: this.#json,
      inPrompt: this.#inPrompt,
      locate: this.#environment.locate,
      open,
      get currencyDecimals() {
        return open().till.books.facts.currencyDecimals
      },
      typed: (words) =>
        asTyped(this.#typed(), dir && !this.#inPrompt ? `--dir ${dir} ${words}` : words),
    }
  }

  #open(): OpenTill {
    const folder = this.#folder()
    if (hasJournal(folder)) this.#opened ??= openTill(folder)
    const storeId = this.#opened?.till.books.facts.connection?.storeId
    if (this.#opened !== undefined && storeId === this.#storeId) return this.#opened
    if (storeId !== undefined) throw new UsageError(`${folder} is the till of store ${storeId}.`)
    throw new UsageError(
      `There is no till in ${folder} yet. Connect it: ${this.#context().typed('connect')}\n` +
        `If its key is lost, the seller makes a new one: ./agora seller stores key ${this.#storeId}`,
    )
  }

  #report(error: unknown): ExitCode {
    if (diskErrors.includes(Object(error).code) && hasJournal(this.#folder())) {
      // The path in an error of the lock is the name of its holder.
      if (Object(error).syscall === 'symlink') Object(error).path = this.#folder()
      const warnings = diskWarnings(this.#folder())
      if (this.#json) printResult({ json: true }, { code: Object(error).code, warnings }, '')
      for (const { text } of warnings) say(`Warning: ${text}`)
    }
    const problem =
      error instanceof AppError
        ? new ApiProblem(errorTable[error.code].http, {
            ...error.details,
            code: error.code,
            detail: error.message,
            mayTakeEffect: !error.definite,
          })
        : error
    return reportFailure(problem, { ...this.#typed(), json: this.#json })
  }
}
