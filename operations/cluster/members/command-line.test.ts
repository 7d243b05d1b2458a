import { Command } from 'commander'
import { afterEach, expect, it, vi } from 'vitest'
import { addUnsupportedCommands } from './command-line.ts'

afterEach(() => {
  vi.restoreAllMocks()
  process.exitCode = undefined
})

it.each([
  ['promote', ['2'], 'has no learners'],
  ['transfer-leadership', ['--to', '2'], 'has no leader'],
])('%s is refused with the reason and an exit code', async (command, words, reason) => {
  const customers = new Command('customers').exitOverride()
  addUnsupportedCommands(customers)
  const printed = vi.spyOn(process.stderr, 'write').mockReturnValue(true)
  await customers.parseAsync([command, ...words], { from: 'user' })
  expect(printed.mock.calls.join('')).toContain(reason)
  expect(process.exitCode).toBe(1)
  expect(customers.helpInformation()).not.toContain(command)
})
