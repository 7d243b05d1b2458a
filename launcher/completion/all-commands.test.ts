/** Which commands the help and the completion offer. */
import { expect, it } from 'vitest'
import { completeWords, findCommand } from '../../platform/terminal/complete-words.ts'
import { allCommands } from './all-commands.ts'

it('the operator is offered one refund command, and a seller keeps theirs', () => {
  const root = allCommands()
  const offersRefund = (words: readonly string[]): boolean =>
    findCommand(root, words).commands.some(({ name }) => name === 'refund')
  const parents = [[], ['decide'], ['orders'], ['seller', 'orders']]
  expect(parents.map(offersRefund)).toEqual([true, false, false, true])
})

it('after help come all commands, also those that the short help leaves out, and --all', () => {
  const after = (partial: string): string[] =>
    completeWords(allCommands(), { before: ['help'], partial }, () => [])
  expect([after('payo'), after('--')]).toEqual([['payouts'], ['--all']])
})
