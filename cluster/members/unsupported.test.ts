import { Command } from 'commander'
import { afterEach, expect, it, vi } from 'vitest'
import { addUnsupportedCommands } from './unsupported.ts'

afterEach(() => {
  vi.restoreAllMocks()
  process.exitCode = undefined
})

it.each([
  ['add', ['3-127.0.0.1:9', '--learner'], 'CUSTOMER_DBS'],
  ['remove', ['2', '--purge'], 'the others continue without it'],
  ['promote', ['2'], 'CUSTOMER_DBS'],
  ['replace', ['2', '--address', 'a:1'], 'fetches the data from the others by'],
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
