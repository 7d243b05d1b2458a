/** Nothing vanishes from what a running marketplace shows: the keys of JSON, and the metrics. */
import { beforeAll, expect, it } from 'vitest'
import { packageRoot } from '../../platform/assets.ts'
import { advice, faultsOf, recorded } from '../surface/record.ts'
import { readRunning } from '../surface/running/running.ts'

const parts = ['json', 'metrics'] as const
type Running = Awaited<ReturnType<typeof readRunning>>

let running: Running
beforeAll(async () => {
  running = await readRunning(packageRoot)
})

it.each(parts)('the surface is as recorded: %s', (part) => {
  expect(running.failures).toEqual([])
  const { vanished, unrecorded } = faultsOf(part, running[part])
  expect.soft(vanished, advice.vanished).toEqual([])
  expect.soft(unrecorded, advice.unrecorded).toEqual([])
})

it('the record has the keys of every command that prints JSON', () => {
  const printsJson = /^agora ((?:seller|buyer|till|portal)(?: [a-z][\w-]*)+$|.+(?= --json$))/
  const commands = recorded('commands').flatMap((fact) => printsJson.exec(fact)?.[1] ?? [])
  expect(commands).toContain('seller stores open')
  // These print no JSON themselves, or share their code with another command.
  const exempt = /^(seller|buyer|till|portal|till page|members products\d|bench raft.*)$/
  const missing = commands.filter((name) => !exempt.test(name) && !running.json.includes(name))
  expect(missing, 'Run these in test/surface/running/tour/').toEqual([])
})
