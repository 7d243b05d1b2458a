/** `./agora portal`: runs one command, or a prompt for the same commands. */
import { join } from 'node:path'
import { Option } from 'commander'
import { type ExitCode, exitCodeOfStatus, exitCodes } from '../../platform/terminal/exit-codes.ts'
import { HistoryFile } from '../../platform/terminal/history-file.ts'
import { progress } from '../../platform/terminal/progress.ts'
import { styled } from '../../platform/terminal/style.ts'
import { reportFailure } from '../../roles/cli/failures.ts'
import { printResult, say } from '../../roles/cli/output.ts'
import { commandsOf, createProgram } from '../../roles/cli/program.ts'
import { Interruption, readCommands } from '../../roles/cli/prompt.ts'
import type { ServerFlags } from '../../roles/cli/run.ts'
import { PortalClient, type PortalClientOptions, PortalError } from '../client.ts'
import { addCommands } from './commands.ts'

export type PortalEnvironment = {
  /** The folder for the history of the prompt. */
  readonly stateDir: string
  /** Throws UsageError if it finds no portal. */
  readonly locate: (flags: ServerFlags) => PortalClientOptions
}

type Flags = ServerFlags & { readonly json?: true }

const definition = {
  role: 'portal',
  description: 'Commands for the portals.',
  addCommands,
  flags: () => [
    new Option('--server <address>', 'a portal as host:port, or several with commas between them'),
    new Option('--ca <file>', 'the authority of its certificate (PEM), if it encrypts'),
    new Option(
      '--data-dir <folder>',
      'without --server: the folder of a cluster (default: .agora)',
    ),
  ],
  firstSteps: [
    "create-client c1 'Corner Shop'",
    "create-product pen 'Blue Pen' --price 3 --quantity 40",
    'create-order o1 c1 pen=3',
    'order o1',
  ],
} as const

/** For shell completion. */
export const commands = () => commandsOf(definition)

/** Resolves with the exit code. */
export async function runCli(words: readonly string[], environment: PortalEnvironment) {
  let client: PortalClient | undefined
  let flags: Flags = {}
  let json = false
  let inPrompt = false
  const interruption = new Interruption()
  /** For Tab: the operands of commands that have worked. */
  const used: { readonly name: string; readonly id: string }[] = []
  const context = () => {
    client ??= new PortalClient({ ...environment.locate(flags), signal: interruption.signal })
    return { client, json }
  }
  const program = () => createProgram({ ...definition, context, inPrompt })
  const report = (error: unknown): ExitCode =>
    error instanceof PortalError
      ? reportRefusal(error, json)
      : reportFailure(error, { role: 'portal', json, inPrompt })

  const runOne = async (typed: readonly string[]) => {
    let understood = false
    const one = program().hook('preAction', (given) => {
      understood = true
      json = flags.json === true || given.opts().json === true
      progress.begin(() => `Waiting for ${client?.portal}`)
    })
    one.hook('postAction', (_, { registeredArguments, args }) => {
      used.push(
        ...registeredArguments.map((operand, at) => ({ name: operand.name(), id: args[at] ?? '' })),
      )
    })
    const code = await one.parseAsync([...typed], { from: 'user' }).then(() => exitCodes.ok, report)
    progress.stop()
    return { code, understood: understood || code === exitCodes.ok }
  }

  try {
    const outer = program()
    const { operands, unknown } = outer.parseOptions([...words])
    flags = outer.opts()
    if (operands.length > 0 || unknown.length > 0) return (await runOne(words)).code
    const opened = context().client
    inPrompt = true
    if (process.stdin.isTTY) say('Type help for all commands.')
    return await readCommands({
      text: () =>
        `${styled('stderr', 'bold', 'portal')} · ${styled('stderr', 'dim', opened.portal)}> `,
      // The file keeps the former name of the command, and with it the lines of earlier releases.
      history: new HistoryFile(join(environment.stateDir, 'partner.history')),
      valuesOf: (name) => [
        ...new Set(used.flatMap((one) => (one.name === name && name !== 'name' ? one.id : []))),
      ],
      program,
      runOne: (typed) => interruption.during(() => runOne(typed)),
    })
  } catch (error) {
    return report(error)
  } finally {
    client?.close()
  }
}

function reportRefusal(error: PortalError, json: boolean): ExitCode {
  const { code, message, outage, awaitsUpgrade } = error
  const facts = code === 502 && { outage, awaitsUpgrade }
  if (json) printResult({ json }, { error: code, description: message, ...facts }, '')
  say(`${styled('stderr', 'red', String(code))}: ${message}`)
  if (code === 401) say('Set PORTAL_KEY to your key, in the environment or in .env.')
  if (code === 502) say('Check the cluster: ./agora status')
  // At the portals, 422 means that there are too few units.
  return code === 422 ? exitCodes.conflict : exitCodeOfStatus(code)
}
