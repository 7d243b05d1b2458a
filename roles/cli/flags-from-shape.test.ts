import { Command } from 'commander'
import { expect, it } from 'vitest'
import { z } from 'zod'
import * as field from '../api/fields.ts'
import { addInputs, type Inputs } from './flags-from-shape.ts'

const shape = {
  id: z.preprocess((text) => text, field.integer(1, 99)),
  role: z.enum(['seller', 'buyer']).optional(),
  reason: z.string(),
  note: z.string().default(''),
  wholeListing: z.boolean().default(false),
  days: field.integerText(0, 9).optional(),
  files: z.array(z.string()).optional(),
}

function commandWith(inputs: Inputs): { command: Command; run(line: string): unknown } {
  const command = new Command('try').exitOverride().configureOutput({ writeErr: () => {} })
  const read = addInputs(command, shape, inputs)
  return { command, run: (line) => command.parse(line.split(' '), { from: 'user' }) && read() }
}

const all: Inputs = {
  arguments: { id: 'its number', role: '' },
  flags: { reason: 'why', note: '', wholeListing: '', days: '', files: '' },
}

it('spells arguments and flags as their schemas say', () => {
  const { command } = commandWith(all)
  expect(command.usage()).toBe('[options] <id> [role]')
  expect(command.options.map(({ flags }) => flags)).toEqual([
    '--reason <text>',
    '--note <text>',
    '--whole-listing',
    '--days <n>',
    '--files <text>',
  ])
})

it('gives the values by field, and leaves out what was not typed', () => {
  expect(commandWith(all).run('7 --reason a')).toEqual({ id: 7, reason: 'a' })
  expect(
    commandWith(all).run('7 buyer --reason a --whole-listing --days 0 --files x --files y'),
  ).toEqual({ id: 7, role: 'buyer', reason: 'a', wholeListing: true, days: 0, files: ['x', 'y'] })
})

it.each([
  ['7', "required option '--reason <text>' not specified"],
  ['0 --reason a', 'Expected a whole number of at least 1.'],
  ['7 guest --reason a', 'Allowed choices are seller, buyer.'],
])('refuses %s', (line, message) => {
  expect(() => commandWith(all).run(line)).toThrow(message)
})

it('lets the command line differ from the shape, and have inputs of its own', () => {
  const { run } = commandWith({
    arguments: { id: { as: '<seller>', parse: String } },
    flags: {
      note: { as: '--reason <text>' },
      days: { default: 5 },
      byId: { as: '--id', conflicts: 'reason' },
    },
  })
  expect(run('mara --reason a')).toEqual({ id: 'mara', note: 'a', days: 5 })
  expect(() => run('7 --id --reason a')).toThrow("'--id' cannot be used with")
})
