/** The flags, help and error messages that all commands have in common. */
import { Command, Help, InvalidArgumentError, Option } from 'commander'
import { type CommandNode, commandTree } from '../../platform/terminal/command-tree.ts'
import { exitCodesHelp } from '../../platform/terminal/exit-codes.ts'
import { styled, write } from '../../platform/terminal/style.ts'
import { withoutSurplus } from '../../platform/terminal/surplus-arguments.ts'
import { asTyped, type TypedContext } from './context.ts'

export type AddCommands<Context> = (program: Command, context: () => Context) => void

export type ProgramOptions<Context> = Pick<TypedContext, 'role' | 'inPrompt'> & {
  readonly addCommands: AddCommands<Context>
  /** Those that a line at the prompt cannot have. Default: for a session and for REST servers. */
  readonly flags?: () => Option[]
  /** The first line of the help. Default: for whom the commands are. */
  readonly description?: string
  /** Example commands for beginners, below the help. */
  readonly firstSteps: readonly string[]
  readonly context: () => Context
}

/** commander needs a name for the program of our prompt. People do not see it. */
const PROMPT_NAME = 'prompt'

/** Create a new program for each line, because commander keeps the values of options. */
export function createProgram<Context>(options: ProgramOptions<Context>): Command {
  const { role, inPrompt, addCommands, context, flags = sessionFlags } = options
  const program = new Command(inPrompt ? PROMPT_NAME : `./agora ${role}`)
    .exitOverride()
    .configureHelp(helpStyle())
    .configureOutput({
      writeOut: (text) => write('stdout', text),
      writeErr: (text) => write('stderr', text),
      outputError: (text, writeError) => writeError(plainer(text)),
    })
    .helpCommand('help [command]', 'explain a command')
    .option('--json', 'print results as JSON')
    .showHelpAfterError(`(${asTyped(options, 'help')} lists all commands)`)
    .usage('[options] [command]')
  if (inPrompt) {
    program.addHelpOption(hiddenHelp()).usage('COMMAND ...')
  } else {
    const { description = `Commands for ${role}s.` } = options
    program.description(`${description} Without a command, it opens a prompt.`)
    for (const option of flags()) program.addOption(option)
  }
  addCommands(program, context)
  program.hook('preAction', (_program, command) => refuseEmptyOperand(command))
  for (const command of program.commands) {
    if (inPrompt) command.addHelpOption(hiddenHelp())
    const help = asTyped(options, `help ${command.name()}`)
    command.showHelpAfterError(`(${help} explains it)`)
  }
  return program.addHelpText('after', () => firstSteps(options))
}

/** At the prompt people use `help NAME`, but some type what they know from elsewhere. */
function hiddenHelp(): Option {
  return new Option('-h, --help').hideHelp()
}

/** In scripts, a variable without a value. Its path would be that of something else. */
function refuseEmptyOperand(command: Command): void {
  const empty = command.registeredArguments.find(
    ({ required }, index) => required && command.args[index] === '',
  )
  if (empty !== undefined) command.error(`error: ${empty.name()} is empty.`)
}

function sessionFlags(): Option[] {
  const profile = new Option('--profile <name>', 'use a separate session with this name')
  return [profile.default('default'), ...serverOptions()]
}

/** The flags that say where the servers are, as ServerFlags has them. */
export function serverOptions(): Option[] {
  // The flag may also be given several times.
  const add = (text: string, others: string | undefined): string =>
    others === undefined ? text : `${others},${text}`
  return [
    new Option('--server <url>', 'a server, or several with commas between them').argParser(add),
    new Option('--ca <file>', 'the authority of its certificate (PEM), if it has its own'),
    new Option(
      '--data-dir <folder>',
      'without --server: the folder of a cluster (default: .agora)',
    ),
  ]
}

/** Parses an argument for commander. */
export function wholeNumber(min: number): (text: string) => number {
  return (text) => {
    const value = Number(text)
    if (text.trim() === '' || !Number.isSafeInteger(value) || value < min) {
      throw new InvalidArgumentError(`Expected a whole number of at least ${min}.`)
    }
    return value
  }
}

/** commander calls operands `command-argument`. */
function plainer(text: string): string {
  return withoutSurplus(text).replace(
    /^error: command-argument value '(.*)' is invalid for argument '(.*)'\./,
    "error: $2 cannot be '$1'.",
  )
}

/** The commands as data, for completion in shells. */
export function commandsOf<Context>(
  definition: Omit<ProgramOptions<Context>, 'inPrompt' | 'context'>,
): CommandNode {
  const context = (): never => {
    throw new Error('no command runs here')
  }
  const program = createProgram({ ...definition, inPrompt: false, context })
  return { ...commandTree(program, { flagsPassDown: true }), name: definition.role }
}

/** Examples below the help of a command. */
export function examples(...lines: readonly string[]) {
  return ({ command }: { readonly command: Command }): string => {
    const name = command.parent?.name() ?? PROMPT_NAME
    const prefix = name === PROMPT_NAME ? '' : `${name} `
    return `\nExamples:\n${lines.map((line) => `  ${prefix}${line}`).join('\n')}`
  }
}

function firstSteps<Context>(options: ProgramOptions<Context>): string {
  const { firstSteps: steps, inPrompt } = options
  const more = inPrompt
    ? 'help COMMAND explains a command. Tab completes words, the arrow keys bring back\nearlier lines, Ctrl-D exits.'
    : `${asTyped(options, 'help COMMAND')} explains a command, with examples.`
  const lines = steps.map((step) => `  ${asTyped(options, step)}`)
  const codes = inPrompt ? '' : `\n\n${exitCodesHelp}`
  return `\nFirst steps:\n${lines.join('\n')}${codes}\n\n${more}`
}

function helpStyle() {
  const plain = new Help()
  return {
    commandUsage: (command: Command): string => {
      const usage = plain.commandUsage(command)
      return usage.startsWith(`${PROMPT_NAME} `) ? usage.slice(PROMPT_NAME.length + 1) : usage
    },
    showGlobalOptions: true,
    styleTitle: (title: string): string => styled('stdout', 'bold', title),
  }
}
