import { expect, it, vi } from 'vitest'
import { createProgram } from './program.ts'

it('the prompt explains a command whose line ends in --help', async () => {
  const program = createProgram({
    role: 'buyer',
    inPrompt: true,
    addCommands: (program) =>
      void program.command('search [keywords...]').description('find items'),
    firstSteps: [],
    context: () => expect.unreachable('nothing is searched'),
  })
  const written: string[] = []
  const note = (text: string | Uint8Array): boolean => written.push(String(text)) > 0
  const stdout = vi.spyOn(process.stdout, 'write').mockImplementation(note)
  try {
    const running = program.parseAsync(['search', 'shoe', '--help'], { from: 'user' })
    await expect(running).rejects.toMatchObject({ exitCode: 0 })
  } finally {
    stdout.mockRestore()
  }
  expect(written.join('')).toMatch(/^Usage: search [\s\S]*find items/)
  expect(written.join('')).not.toContain('--help')
})
