import { beforeEach, expect, test } from 'vitest'
import { ClusterDirectory } from '../../operations/cluster/directory.ts'
import { temporaryFolder } from '../../platform/testing/temporary-folder.ts'
import {
  findProcesses,
  processorTimeIsKnown,
  readProcessorUse,
  totalMs,
  usedBetween,
} from './processor-time.ts'
import { need, needs } from '../../platform/testing/needs.ts'

let directory: ClusterDirectory

beforeEach(() => {
  directory = new ClusterDirectory(temporaryFolder())
})

test('the time used in between is added up by kind of process', () => {
  const before = new Map([
    ['sellers', 100],
    ['clients', 40],
  ])
  const after = new Map([
    ['sellers', 150],
    ['clients', 41],
    ['buyers', 7],
  ])
  const used = usedBetween(before, after)
  expect([...used]).toEqual([
    ['sellers', 50],
    ['clients', 1],
    ['buyers', 7],
  ])
  expect(totalMs(used)).toBe(58)
})

test('a process that was restarted does not count backwards', () => {
  expect(totalMs(usedBetween(new Map([['buyers', 900]]), new Map([['buyers', 20]])))).toBe(0)
})

test('processes of one kind are added up', needs(need('/proc', processorTimeIsKnown)), async () => {
  const process1 = { host: 'localhost', port: 1, state: 'running', restarts: 0 } as const
  const { pid } = process
  directory.create()
  directory.writeRecord({
    supervisorPid: pid,
    startedAtUnixMs: 0,
    environment: {},
    processes: [
      { ...process1, name: 'seller-0', group: 'sellers', pid },
      { ...process1, name: 'seller-1', group: 'sellers', pid },
      { ...process1, name: 'seller-2', group: 'sellers', pid: undefined },
    ],
  })
  const used = readProcessorUse(await findProcesses(directory))
  const [sellers = 0, launcher = 0] = [used.get('sellers'), used.get('launcher')]
  expect([...used.keys()]).toEqual(['launcher', 'sellers'])
  expect(launcher).toBeGreaterThan(0)
  // This process counted as two sellers, at the same moment.
  expect(sellers).toBe(2 * launcher)
})
