import { expect, it } from 'vitest'
import { memberId } from '../../../common/member.ts'
import { createMetrics } from '../../../platform/observability/metrics.ts'
import { type DetailsOptions, watchDetails } from './details.ts'

const member = (id: number, host: string) => ({ id: memberId(id), host, port: 1 + id })
const self = member(0, 'a')
const table = { name: 'items', tableBytes: 1_000, indexBytes: 500, pages: 1 }

function watch(options: Partial<DetailsOptions>) {
  const metrics = createMetrics({ process: 'customers-0', defaults: false })
  const details = watchDetails({
    self,
    members: () => [self],
    directory: undefined,
    databaseUrl: undefined,
    readBackupStatus: undefined,
    reads: { pool: { query: async () => ({ rows: [table] }) } as never },
    groupTimeMs: () => 9_000,
    metrics,
    ...options,
  })
  return { details, metrics }
}

it.each([
  ['no other member', [], 0],
  ['members elsewhere', [member(1, 'b')], 2 ** 28 + 2_500],
  ['a member on its machine', [member(1, 'a')], 2 ** 28 + 3_500],
])('a replica with %s tells what a transfer needs', async (_, others, transferBytes) => {
  const { details, metrics } = watch({ directory: '.', members: () => [self, ...others] })
  expect((await details()).disk).toMatchObject({ exportBytes: 1_000, transferBytes })
  expect(await metrics.metrics()).toContain(
    `transfer_bytes{process="customers-0"} ${transferBytes}\n`,
  )
})

it('a replica on a shared database tells nothing of disks and backups', async () => {
  const { details, metrics } = watch({})
  expect(Object.keys(await details())).toEqual(['certificates'])
  expect(await metrics.metrics()).not.toContain('agora_replica')
})

it('a database that fails or hangs leaves the former answer, and gets no further query', async () => {
  const backup = { lastAtMs: 2_000, firstAccountAtMs: 1_000 }
  const answers = [async () => backup, () => Promise.reject(new Error('gone'))]
  let queries = 0
  const readBackupStatus = () => answers[queries++]?.() ?? new Promise<never>(() => {})
  const { details, metrics } = watch({ readBackupStatus })
  for (let asked = 0; asked < 4; asked += 1) expect(await details()).toMatchObject({ backup })
  expect(await metrics.metrics()).toContain('backup_age_seconds{process="customers-0"} 7\n')
  expect(queries).toBe(3)
})
