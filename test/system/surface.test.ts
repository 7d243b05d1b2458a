/** Nothing vanishes from what a running marketplace shows: the keys of JSON, and the metrics. */
import { beforeAll, expect, it } from 'vitest'
import { packageRoot } from '../../platform/assets.ts'
import { advice, faultsOf, recorded } from '../surface/record.ts'
import { readRunning } from '../surface/running/running.ts'
import type { Output } from '../surface/running/shell.ts'

const parts = ['json', 'metrics'] as const
type Running = Awaited<ReturnType<typeof readRunning>>

let running: Running
let again: Running | undefined
beforeAll(async () => {
  running = await readRunning(packageRoot)
  const differences = parts.flatMap((part) => Object.values(faultsOf(part, running[part])).flat())
  if (differences.length === 0 || running.failures.length > 0) return
  // Some keys come and go with the timing of the machine. What differs twice is no such chance.
  console.log(`These differ from the record, so the tour is repeated:\n${differences.join('\n')}`)
  again = await readRunning(packageRoot)
})

it.each(parts)('the surface is as recorded: %s', (part) => {
  expect(running.failures).toEqual([])
  const [first, second] = [faultsOf(part, running[part]), faultsOf(part, (again ?? running)[part])]
  for (const kind of ['vanished', 'unrecorded'] as const) {
    const inBoth = first[kind].filter((fact) => second[kind].includes(fact))
    expect.soft(inBoth, advice[kind]).toEqual([])
  }
})

it('the record has the keys of every command that prints JSON', () => {
  const printsJson = /^agora ((?:seller|buyer|till|partner)(?: [a-z][\w-]*)+$|.+(?= --json$))/
  const commands = recorded('commands').flatMap((fact) => printsJson.exec(fact)?.[1] ?? [])
  expect(commands).toContain('seller stores open')
  // These print no JSON themselves, or share their code with another command.
  const exempt =
    /^(seller|buyer|till|partner|till page|members products\d|(bench raft|portal|consortium).*)$/
  const missing = commands.filter((name) => !exempt.test(name) && !running.json.includes(name))
  expect(missing, 'Run these in test/surface/running/tour.ts').toEqual([])
})

it('the aliases in the JSON have the values of their keys', () => {
  const { status, doctor, 'members customers': group } = running.seen
  const process = (wanted: string) => status.find(({ name }: Output) => name === wanted)
  const intact = { condition: 'intact', standing: 'whole' }
  expect(process('customers-0').replication.protocolDetails).toMatchObject(intact)
  expect(group.members[0]).toMatchObject(intact)
  const fatal = 'the disk is on fire'
  expect(process('customers-2')).toMatchObject({ lastError: fatal, lastWords: fatal })
  const fine = doctor.find(({ level }: Output) => level === 'ok')
  expect(fine).toMatchObject({ verdict: 'well', seen: fine.found })
})
