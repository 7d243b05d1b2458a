import { expect, it } from 'vitest'
import type { ProcessStatus } from '../status/status.ts'
import { judgeCrashLoops } from './crash-loops.ts'

const states = {
  crashes: {},
  loads: {},
  killed: { heldDownBy: 'kill' },
  empty: { replication: { writable: false, appliedIndex: 0 } },
  survives: { replication: { writable: false, appliedIndex: 9 } },
  works: { replication: { writable: true, appliedIndex: 9 } },
} as const

type Case = [
  what: string,
  crashing: string,
  others: Record<string, keyof typeof states>,
  verdict: 'tolerated' | 'fatal' | 'open',
]

it.each<Case>([
  ['the payment service', 'payment', { 'products-0': 'loads' }, 'tolerated'],
  ['a server', 'buyer-0', { 'products-0': 'works' }, 'fatal'],
  ['a server, while a replica loads', 'buyer-0', { 'products-0': 'loads' }, 'open'],
  ['a server, beside a killed replica', 'buyer-0', { 'products-0': 'killed' }, 'fatal'],
  ['a replica of a working group', 'products-0', { 'products-1': 'works' }, 'tolerated'],
  ['a replica of a group without majority', 'products-0', { 'products-1': 'survives' }, 'open'],
  ['a replica of a new group', 'customers-0', { 'customers-1': 'empty' }, 'fatal'],
  ['a whole group, beside one that works', 'products2-0', { 'products-0': 'works' }, 'fatal'],
])('judges the crash loop of %s', (_, crashing, others, verdict) => {
  const status = Object.entries({ ...others, [crashing]: 'crashes' as const }).map(
    ([name, state]) =>
      ({ name, group: name.replace(/[\d-]+/, ''), ...states[state] }) as ProcessStatus,
  )
  expect(judgeCrashLoops([crashing], status)).toEqual({
    tolerated: verdict === 'tolerated' ? [crashing] : [],
    fatal: verdict === 'fatal' ? [crashing] : [],
  })
})
