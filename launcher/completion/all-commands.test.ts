/** Which commands the help and the completion offer. */
import { expect, it } from 'vitest'
import type { OfficeCommand } from '../../office/cli/command.ts'
import { operations } from '../../office/operations.ts'
import type { CommandNode } from '../../platform/terminal/command-tree.ts'
import { completeWords, findCommand } from '../../platform/terminal/complete-words.ts'
import { allCommands } from './all-commands.ts'

const root = await allCommands()

it('the operator is offered one refund command, and a seller keeps theirs', () => {
  const offersRefund = (words: readonly string[]): boolean =>
    findCommand(root, words).commands.some(({ name }) => name === 'refund')
  const parents = [[], ['decide'], ['orders'], ['seller', 'orders']]
  expect(parents.map(offersRefund)).toEqual([true, false, false, true])
})

it('after help come all commands, also those that the short help leaves out, and --all', () => {
  const after = (partial: string): string[] =>
    completeWords(root, { before: ['help'], partial }, () => [])
  expect([after('payo'), after('--')]).toEqual([['payouts'], ['--all']])
})

it('has every command that an operation of the office declares', () => {
  const below = (node: CommandNode): CommandNode[] => [node, ...node.commands.flatMap(below)]
  const known = below(root).map(({ name, description }) => `${name}: ${description}`)
  const declared = operations.flatMap((one) => (one as { command?: OfficeCommand }).command ?? [])
  expect(declared.length).toBeGreaterThan(0)
  for (const { name, description, isDefault } of declared) {
    expect(known).toContain(`${name}: ${description}${isDefault ? ' (the default)' : ''}`)
  }
})
