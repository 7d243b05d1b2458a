/** Turns what `./agora status` shows as wrong into notices. */
import { createHash } from 'node:crypto'
import { hideSecrets } from '../../../platform/secrets/hide.ts'
import { nameOf } from '../../../replication/halt/halt.ts'
import { isDatabaseGroup, serviceOf } from '../plan.ts'
import { describeProcess } from '../status/format-status.ts'
import { haltedGroups } from '../status/halts.ts'
import { groupsWithoutMajority } from '../status/lost-majority.ts'
import { lostPaymentsAdvice } from '../status/warned.ts'
import type { ProcessStatus } from '../status/status.ts'
import { warningsIn } from '../status/warnings.ts'
import type { Notice, Sight } from './notice.ts'

/** `status` has its warnings. */
export function troublesIn(status: readonly ProcessStatus[]): Sight {
  const members = status.filter(({ role }) => role !== 'removed')
  const replicas = members.filter(({ group }) => isDatabaseGroup(group))
  const groups = [...Map.groupBy(replicas, serviceOf)]
  const allWrite = groups.every(([, some]) => some.some(isWritable))
  // While a database is down, the servers only repeat that.
  const isWorthNaming = ({ group, probe }: ProcessStatus): boolean =>
    allWrite || isDatabaseGroup(group) || !probe.answered
  const named = members.filter(isWorthNaming)
  // The email names each lost payment under a topic of its own.
  const warnings = warningsIn(status).filter(({ advice }) => advice !== lostPaymentsAdvice)
  const all = [
    ...groups.flatMap(([name, some]) => [...ofWrites(name, some), ...ofRows(name, some)]),
    ...named.flatMap(ofProcess),
    ...ofNotes(named),
    ...warnings.map(
      ({ kind, found, advice }): Notice => ({
        kind: kind === 'settings' ? 'settings' : 'warning',
        key: `${kind} ${gistOf(found)}`,
        text: `${found} → ${advice}`,
      }),
    ),
  ]
  return {
    notices: all.map((notice) => ({ ...notice, text: hideSecrets(notice.text) })),
    // Most warnings come from the replicas.
    unread: allWrite ? [] : ['note', 'warning'],
  }
}

const isWritable = ({ replication }: ProcessStatus): boolean => replication?.writable === true

function ofWrites(name: string, members: readonly ProcessStatus[]): Notice[] {
  const [halted] = haltedGroups(members)
  // Without the error of the halt, which may quote a buyer's data.
  if (halted !== undefined) {
    const text = `${name} has halted members → ${halted.advice}`
    const stopped = members.some(isWritable) ? [] : [withoutWrites(name, 'it has halted')]
    return [{ kind: 'group', key: `${name} halt`, text }, ...stopped]
  }
  if (members.some(isWritable)) return []
  if (groupsWithoutMajority(members).length > 0) {
    return [withoutWrites(name, 'too few members answer with their data')]
  }
  const [reason = 'no member answers'] = members.flatMap((one) => one.replication?.reason ?? [])
  return [withoutWrites(name, reason)]
}

function withoutWrites(name: string, reason: string): Notice {
  return { kind: 'group', key: `${name} writes`, text: `${name} takes no writes: ${reason}` }
}

function ofRows(name: string, members: readonly ProcessStatus[]): Notice[] {
  const differ = members.some(({ replication }) => {
    const check = replication?.lastCheck
    return (
      check?.outcome === 'split' || (check?.outcome === 'settled' && check.differing.length > 0)
    )
  })
  const text = `the members of ${name} have different rows`
  return differ ? [{ kind: 'group', key: `${name} rows`, text }] : []
}

/** A process that crashes again and again changes its state, so that is not part of the key. */
function ofProcess(process: ProcessStatus): Notice[] {
  const { name, address, replication } = process
  const { state, details } = describeProcess(process)
  if (state === 'ready') return []
  const why = replication?.halt ? `at entry ${nameOf(replication.halt)}` : details.join(', ')
  const text = `${name} at ${address} is ${state.toLowerCase()}: ${why}`
  return [{ kind: 'process', key: name, text }]
}

/** Of servers that are ready, but fail at something, such as payments. */
function ofNotes(processes: readonly ProcessStatus[]): Notice[] {
  const notes = processes.flatMap(({ name, probe }) =>
    (probe.notes ?? []).map((note) => ({ name, note })),
  )
  return [...Map.groupBy(notes, ({ note }) => gistOf(note))].map(([key, same]) => ({
    kind: 'note',
    key,
    text: `${same.map(({ name }) => name).join(', ')}: ${same[0].note}`,
  }))
}

/** A number with its unit or noun, as in `3 hours`. The digits of an address or a name are none. */
const quantity = /(?<![\w.:-])\d+(?:[.,]\d+)? \p{L}+/gu

/** A digest of the first clause, without its quantities. The details after it may change. */
function gistOf(sentence: string): string {
  const [statement = ''] = sentence.split(/[.:;] /, 1)
  return createHash('sha256').update(statement.replace(quantity, '')).digest('hex').slice(0, 8)
}
