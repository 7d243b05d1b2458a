/** `./agora --help` fits one screen, and every other command can still be found. */
import { expect, it } from 'vitest'
import { usualCommands } from '../../../launcher/help.ts'
import { emptyMachine } from './empty-machine.ts'

const { agora, shell } = emptyMachine()

const commandsIn = (help: string): string[] => help.match(/(?<=^ {2})[a-z][\w-]*/gm) ?? []

it('the help is one screen with the usual commands, and help --all has the others', async () => {
  const [short, all, bare] = await Promise.all([
    agora('--help'),
    agora('help --all'),
    shell('agora'),
  ])
  expect([short.code, all.code]).toEqual([0, 0])
  // The prompt needs the last line.
  const lines = short.stdout.split('\n')
  expect(lines.length).toBeLessThanOrEqual(24)
  expect(lines.filter((line) => line.length > 80)).toEqual([])
  expect(short.stdout).toContain('./agora help --all')
  expect(commandsIn(short.stdout)).toEqual(Object.keys(usualCommands))
  expect(commandsIn(all.stdout)).toEqual(
    expect.arrayContaining([...commandsIn(short.stdout), 'payouts', 'torture']),
  )
  // Commander puts a command without a heading under this one.
  expect(all.stdout).not.toMatch(/^Commands:/m)
  expect(bare).toMatchObject({ code: 2, stdout: '', stderr: short.stdout })
})

it('a command that the short help leaves out has its help, and is suggested', async () => {
  const [help, typo] = await Promise.all([agora('help payouts'), agora('payuots')])
  expect(help.stdout).toContain('Usage: agora payouts')
  expect(typo.stderr).toContain('Did you mean payouts?')
})
