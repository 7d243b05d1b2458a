// For `node --import`: when the program exits, this writes its commands and flags to descriptor 3,
// as JSON. Unlike the help, that includes hidden ones, and takes one run for all subcommands.
import { EventEmitter } from 'node:events'
import { writeFileSync } from 'node:fs'
import process from 'node:process'

// A bundled program has its own copy of commander. But each Command is an EventEmitter.
const created = []
const { init } = EventEmitter
EventEmitter.init = function (...options) {
  if ('addCommand' in this) created.push(this)
  return init.apply(this, options)
}

/** Where several values may be given, only the help lists them: "some of write, read". */
const choicesOf = ({ argChoices, description }) =>
  argChoices ?? /\bof ([a-z-]+(?:, [a-z-]+)+)(?:$|;| \()/.exec(description)?.[1].split(', ')

/** A group such as `agora items` gets its commands only when it is named. */
const isUnfilled = ({ commands, parent, _actionHandler }) =>
  commands.length === 0 && !_actionHandler && parent?._lifeCycleHooks.preSubcommand !== undefined

const describe = (command) => ({
  names: [command.name(), ...command.aliases()],
  hidden: command._hidden,
  operands: command.registeredArguments.map((operand) => choicesOf(operand) ?? []),
  flags: command.options.map((option) => ({ ...option, argChoices: choicesOf(option) })),
  commands: command.commands.map(describe),
  passesOn: command._passThroughOptions || isUnfilled(command),
})

process.once('exit', () => {
  const program = created.findLast(({ rawArgs }) => rawArgs.length > 0)
  const group = program._lifeCycleHooks.preSubcommand && program._findCommand(program.args[0])
  writeFileSync(3, JSON.stringify(describe(group ?? program)))
})
