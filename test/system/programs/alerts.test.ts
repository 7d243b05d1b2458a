/** The shipped alert rules, evaluated by Prometheus's own promtool on made-up metrics. */
import { spawnSync } from 'node:child_process'
import { readFileSync, writeFileSync } from 'node:fs'
import { join } from 'node:path'
import { describe, expect, it } from 'vitest'
import { assetPath } from '../../../platform/assets.ts'
import { needs, program } from '../../../platform/testing/needs.ts'
import { folderForAll } from '../../../platform/testing/temporary-folder.ts'

const rules = assetPath('deploy/monitoring/alerts.yml')
const folder = folderForAll()

/** Values in promtool's notation, by series. */
type Metrics = Record<string, string>

const constant = (value: number): string => `${value}+0x40`
const of = (process: string, group: string): string =>
  `job="agora",process="${process}",group="${group}"`

/** `states`: one letter for each process. u: up; d: down; r: refuses writes; l: learner. */
function processes(kind: string, states: string, quorum?: number): Metrics {
  const group = kind.endsWith('portal') ? 'portals' : kind
  const series = [...states].flatMap((state, index) => {
    const labels = `{${of(`${kind}-${index}`, group)}}`
    const own = [[`up${labels}`, Number(state !== 'd')]]
    if (state === 'd' || !/^(customers|products)/.test(kind)) return own
    own.push([`agora_replica_writable${labels}`, Number(state !== 'r')])
    if (quorum) own.push([`agora_replica_quorum${labels}`, state === 'l' ? 0 : quorum])
    return own
  })
  return Object.fromEntries(series.map(([name, value]) => [name, constant(Number(value))]))
}

const payment = `up{${of('payment', 'payment')}}`
const healthy: Metrics = {
  ...processes('customers', 'uuuuu', 3),
  ...processes('buyer', 'uuuu'),
  ...processes('seller', 'uuuu'),
  [payment]: constant(1),
}
const replica = `{${of('customers-0', 'customers')}}`
const requests = 'agora_http_request_duration_seconds_count{route="/v1/items",status='
const shed = `agora_http_requests_shed_total{${of('buyer-0', 'buyer')}}`
const [down, spare] = ['warning AgoraProcessDown', 'critical AgoraNoMemberToSpare']
const [noWrites, noServer] = ['critical AgoraGroupTakesNoWrites', 'critical AgoraNoServer']
const undelivered = 'warning AgoraFeedNotDelivered'

/** Of a replica on this machine, in GB. */
function disk(process: string, machine: string, ...[free, exported, transfer]: number[]): Metrics {
  const labels = `{${of(process, process.replace(/-\d+$/, ''))},instance="${machine}:1"}`
  const figures = Object.entries({ disk_free: free, export: exported, transfer })
  return Object.fromEntries(
    figures.map(([name, gb = 0]) => [`agora_replica_${name}_bytes${labels}`, constant(gb * 1e9)]),
  )
}
const backupAge = (process: string, hours: number): Metrics => ({
  [`agora_replica_backup_age_seconds{${of(process, 'customers')}}`]: constant(hours * 3_600),
})
const unsaved = (values: string, ...names: string[]): Metrics =>
  Object.fromEntries(
    names.map((name) => [`agora_backup_unsaved_seconds{${of(name, name.slice(0, -2))}}`, values]),
  )
const bucketFailing = `agora_replica_bucket_failing{${of('products-0', 'products')}}`
const expiry = 'agora_certificate_expiry_timestamp_seconds{setting="TLS_CA"}'

/**
 * What differs from a healthy cluster, and all alerts that fire after nine minutes of it. With
 * `isSlow`, after 90.
 */
const situations: [name: string, metrics: Metrics, firing: string[], isSlow?: true][] = [
  ['all is well', {}, []],
  ['one buyer server is left', processes('buyer', 'uddd'), [down]],
  ['no buyer server', processes('buyer', 'dddd'), [noServer, down]],
  ['no seller server', processes('seller', 'dddd'), [noServer, down]],
  [
    'no order portal',
    { ...processes('admin-portal', 'uu'), ...processes('order-portal', 'dd') },
    [noServer, down],
  ],
  ['a group of one', processes('products', 'u', 1), []],
  ['a group of one, and a member that catches up', processes('products', 'ul', 1), []],
  ['2 of 2', processes('products', 'uu', 2), [spare]],
  ['3 of 3', processes('products', 'uuu', 2), []],
  ['2 of 3', processes('products', 'uud', 2), [spare, down]],
  ['4 of 4', processes('products', 'uuuu', 3), []],
  ['3 of 4', processes('products', 'uuud', 3), [spare, down]],
  ['3 of 5, of which two are cut off', processes('products2', 'uuurr', 3), [spare]],
  ['5 of 6', processes('products', 'uuuuud', 4), [down]],
  ['4 of 6', processes('products', 'uuuudd', 4), [spare, down]],
  ['2 of 3 voters, and two learners', processes('products', 'uudll', 2), [spare, down]],
  ['3 of 3 voters, and a learner that is down', processes('products', 'uuud', 2), [down]],
  ['2 of 5 on a shared PostgreSQL', processes('products', 'uuddd', 1), [down]],
  ['2 of 4', processes('products', 'rrdd', 3), [noWrites, down]],
  ['a whole group is down', processes('products', 'ddd'), [noWrites, down]],
  [
    'a group has halted',
    {
      ...processes('products', 'rrr', 2),
      [`agora_replica_halted{${of('products-0', 'products')},position="7",command="vote"}`]:
        constant(1),
    },
    ['critical AgoraReplicaHalted'],
  ],
  ['no payment service', { [payment]: constant(0) }, ['critical AgoraNoPayments', down]],
  ['Stripe refuses', { agora_stripe_requests_failing: constant(1) }, ['critical AgoraStripeFails']],
  ['Stripe was away for a moment', { agora_stripe_requests_failing: '0+0x29 1+0x6 0+0x3' }, []],
  [
    'nothing is reached',
    Object.fromEntries(
      Object.keys(healthy).map((name) => [name, name.startsWith('up') ? constant(0) : '_']),
    ),
    ['critical AgoraNotMonitored'],
  ],
  [
    'a process restarts',
    { [`agora_process_start_time_seconds${replica}`]: '0+15x40' },
    ['warning AgoraProcessRestarts'],
  ],
  [
    'requests fail',
    { [`${requests}"200"}`]: '0+98x40', [`${requests}"503"}`]: '0+2x40' },
    ['critical AgoraRequestsFail'],
  ],
  ['a server sheds load all the time', { [shed]: '0+100x40' }, ['critical AgoraRequestsShed']],
  ['a server has shed load for two minutes', { [shed]: '0+0x27 0+100x12' }, []],
  [
    'a disk fills up',
    { [`agora_replica_disk_free_bytes${replica}`]: constant(9e8) },
    ['critical AgoraDiskAlmostFull'],
  ],
  ['a transfer fits', disk('products-0', 'a', 26, 10, 20), [], true],
  [
    'a new member has no room for the state of the others',
    { ...disk('products-0', 'a', 99, 10, 20), ...disk('products-1', 'b', 24, 0, 0.3) },
    ['warning AgoraNoRoomForTransfer'],
    true,
  ],
  ['a backup has only just taken space', disk('products-0', 'a', 16, 10, 20), []],
  [
    'a backup fits two machines',
    { ...disk('products-0', 'a', 9, 4, 0), ...disk('products2-0', 'b', 9, 4, 0) },
    [],
    true,
  ],
  [
    'a backup does not fit one machine',
    { ...disk('products-0', 'a', 9, 4, 0), ...disk('products2-0', 'a', 9, 4, 0) },
    ['warning AgoraNoRoomForBackup'],
    true,
  ],
  ['the backup is old', backupAge('customers-0', 27), ['warning AgoraBackupOld']],
  [
    'one replica has missed the last backup',
    { ...backupAge('customers-0', 27), ...backupAge('customers-1', 3) },
    [],
  ],
  [
    'the backup is old, and a new member has no data',
    {
      ...processes('customers', 'uuuur', 3),
      ...backupAge('customers-0', 27),
      ...backupAge('customers-4', 0),
    },
    ['warning AgoraBackupOld'],
  ],
  [
    'the changes of one group do not reach the store',
    {
      ...processes('products', 'u', 1),
      ...unsaved('0+15x40', 'products-0'),
      ...unsaved(constant(0), 'customers-0'),
    },
    ['warning AgoraChangesNotSaved'],
  ],
  ['the store was away for two minutes', unsaved('0+0x29 0+15x8 0+0x1', 'customers-0'), []],
  [
    'a new member cannot tell what the store lacks',
    { ...unsaved(constant(900), 'customers-0'), ...unsaved(constant(4), 'customers-1') },
    [],
  ],
  [
    'changes do not reach the store, and a member that is cut off has seen none',
    {
      ...processes('customers', 'uuuur', 3),
      ...unsaved('0+15x40', 'customers-0'),
      ...unsaved(constant(0), 'customers-4'),
    },
    ['warning AgoraChangesNotSaved'],
  ],
  ['a certificate has 31 days left', { [expiry]: constant(31 * 86_400) }, []],
  [
    'a certificate has 29 days left',
    { [expiry]: constant(29 * 86_400) },
    ['warning AgoraCertificateExpires'],
  ],
  ['the bucket fails', { [bucketFailing]: constant(1) }, ['warning AgoraBucketFails']],
  ['the bucket was away for a moment', { [bucketFailing]: '0+0x29 1+0x6 0+0x3' }, []],
  [
    'a replica has diverged',
    { [`agora_replica_check_differing_members${replica}`]: constant(1) },
    ['critical AgoraRowsDiffer'],
  ],
  [
    'a clock is wrong',
    { [`agora_replica_group_time_lag_seconds${replica}`]: constant(-20) },
    ['warning AgoraClockWrong'],
  ],
  [
    'a secret is wrong',
    { 'agora_replica_udp_datagrams_refused_total{reason="forged"}': '0+1x40' },
    ['warning AgoraWrongSecret'],
  ],
  ['a receiver fails', { 'agora_outlet_failures_total{receiver="r"}': '0+1x40' }, [undelivered]],
  [
    'the mail server is away',
    { agora_mail_server_failing: constant(1) },
    ['warning AgoraMailNotSent'],
  ],
  ['a receiver is gone', { 'agora_outlets_paused{receiver="r"}': constant(1) }, [undelivered]],
]

function unitTest([name, metrics, firing, isSlow]: (typeof situations)[number]): object {
  const input = Object.entries({ ...healthy, ...metrics })
  const expected = firing.map((one) => {
    const [severity, alert] = one.split(' ')
    return { labels: `{alertname="${alert}",severity="${severity}"}`, value: 1 }
  })
  const expr = 'max by (alertname, severity) (ALERTS{alertstate="firing"})'
  return {
    name,
    interval: isSlow ? '150s' : '15s',
    input_series: input.map(([series, values]) => ({ series, values })),
    promql_expr_test: [{ expr, eval_time: isSlow ? '90m' : '9m', exp_samples: expected }],
  }
}

describe('the alerts', needs(program('promtool')), () => {
  it('fire in each situation as they should', () => {
    const path = join(folder, 'test.json')
    writeFileSync(path, JSON.stringify({ rule_files: [rules], tests: situations.map(unitTest) }))
    const run = spawnSync('promtool', ['test', 'rules', path], { encoding: 'utf8' })
    expect(run.status, run.stdout + run.stderr).toBe(0)
  })

  it('each fire in one of these situations', () => {
    const fired = situations.flatMap(([, , firing]) => firing.map((one) => one.split(' ')[1]))
    expect(new Set(fired)).toEqual(new Set(readFileSync(rules, 'utf8').match(/(?<=alert: )\w+/g)))
  })
})
