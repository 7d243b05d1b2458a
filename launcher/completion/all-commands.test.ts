/** Which commands the help and the completion offer. */
import { expect, it } from 'vitest'
import { findCommand } from '../../platform/terminal/complete-words.ts'
import { allCommands } from './all-commands.ts'

it('the operator is offered one refund command, and a seller keeps theirs', () => {
  const root = allCommands()
  const offersRefund = (words: readonly string[]): boolean =>
    findCommand(root, words).commands.some(({ name }) => name === 'refund')
  const parents = [[], ['decide'], ['orders'], ['seller', 'orders']]
  expect(parents.map(offersRefund)).toEqual([true, false, false, true])
})
