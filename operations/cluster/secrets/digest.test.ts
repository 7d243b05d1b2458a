import { spawn } from 'node:child_process'
import { afterEach, expect, it, onTestFinished, vi } from 'vitest'
import { processIdentity } from '../../../platform/postgres/processes.ts'
import { secretFor } from '../../../platform/secrets/cluster-secret.ts'
import { temporaryFolder } from '../../../platform/testing/temporary-folder.ts'
import { joinedCluster } from '../cluster.ts'
import { recordIn } from '../start/run.ts'
import { digestIfKnown, secretProblems } from './digest.ts'

afterEach(() => {
  vi.unstubAllEnvs()
})

const secret = 'the secret of this cluster'

it('records the processes of a machine that has only their part of the secret', () => {
  vi.stubEnv('CLUSTER_SECRET', secretFor('sellers', secret))
  const cluster = joinedCluster(temporaryFolder())
  recordIn(cluster.directory, () => cluster)([])
  expect(cluster.directory.readRecord()).toMatchObject({ supervisorPid: process.pid })
})

it('starts no group with another secret than those that run', () => {
  const folder = temporaryFolder()
  const problemsWith = (given: string): string[] => {
    vi.stubEnv('CLUSTER_SECRET', given)
    return secretProblems(joinedCluster(folder))
  }
  const supervisor = spawn('/bin/cat')
  onTestFinished(() => void supervisor.kill())
  const { pid = 0 } = supervisor
  joinedCluster(folder)
    .directory.ofGroup('payment')
    .writeRecord({
      supervisorPid: pid,
      supervisorIdentity: processIdentity(pid),
      startedAtUnixMs: 1,
      environment: {},
      secretDigest: digestIfKnown(secret) ?? '',
      processes: [],
    })
  expect(problemsWith(secret)).toEqual([])
  expect(problemsWith(secretFor('products', secret))).toEqual([])
  expect(problemsWith('a secret that is new')).toEqual([expect.stringContaining('./agora down')])
})
