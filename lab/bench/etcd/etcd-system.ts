/**
 * Runs etcd to compare with it: the same number of members on this machine, with data on the same
 * disk and the same kind of gRPC client.
 */
import { spawnSync } from 'node:child_process'
import { mkdtempSync, rmSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { setTimeout as sleep } from 'node:timers/promises'
import { ChannelCredentials, Client, type MethodDefinition } from '@grpc/grpc-js'
import { AppError } from '../../../common/errors.ts'
import { processEnvironment } from '../../../platform/config.ts'
import { clientOptions } from '../../../platform/rpc/channel.ts'
import { callUnary } from '../../../platform/rpc/client.ts'
import { loadService } from '../../../platform/rpc/proto.ts'
import { type Loader, type MeasuredSystem, type Place, runLoad } from '../group/load.ts'
import type { SystemOptions } from '../group/measure-group.ts'
import { MemberProcess } from '../group/member-process.ts'
import { processorMs } from '../processor-time.ts'

type Header = { readonly memberId: number }
type StatusResponse = { readonly header: Header; readonly leader: number }
type Methods = {
  readonly put: MethodDefinition<{ key: Buffer; value: Buffer }, unknown>
  readonly range: MethodDefinition<{ key: Buffer }, unknown>
  readonly status: MethodDefinition<object, StatusResponse>
}
/** No frequent pings, unlike Agora's clients: etcd would close the connection. */
const etcdClientOptions = { ...clientOptions, 'grpc.keepalive_time_ms': 2 ** 31 - 1 }

type EtcdMember = { readonly process: MemberProcess; readonly client: Client }

const readyTimeoutMs = 30_000
const callTimeoutMs = 10_000
const statusTimeoutMs = 1_000
/** Few different keys, so that etcd's index of keys stays small. */
const keyCount = 1_000

/** Returns `etcd 3.4.23`, or throws an error that says how to install it. */
export function requireEtcd(): string {
  const { stdout, error } = spawnSync('etcd', ['--version'], { encoding: 'utf8' })
  const version = /etcd Version: (\S+)/.exec(stdout ?? '')?.[1]
  if (version !== undefined) return `etcd ${version}`
  const because = error === undefined ? 'it does not print its version' : error.message
  throw new Error(
    `etcd cannot be run (${because}). Install it (Debian, Ubuntu: apt-get install etcd-server), ` +
      'or put the program of a release on the PATH; then measure again.',
  )
}

export type EtcdCluster = {
  readonly name: string
  readonly members: readonly EtcdMember[]
  readonly methods: Methods
  readonly leader: EtcdMember
  readonly follower: EtcdMember
  remove(): Promise<void>
}

export async function startEtcd(options: SystemOptions): Promise<MeasuredSystem> {
  const cluster = await startCluster(options)
  return { name: cluster.name, ...measured(cluster), remove: cluster.remove }
}

export async function startCluster(options: SystemOptions): Promise<EtcdCluster> {
  const name = requireEtcd()
  const dir = mkdtempSync(join(options.parentDir ?? tmpdir(), 'agora-bench-etcd-'))
  const members = planMembers(options, dir)
  const remove = async (): Promise<void> => {
    await Promise.all(members.map(({ process }) => process.stop()))
    for (const { client } of members) client.close()
    rmSync(dir, { recursive: true, force: true })
  }
  try {
    for (const { process } of members) process.start()
    const methods = loadMethods()
    const leader = await findLeader(members, methods, options.signal)
    const follower = members.find((member) => member !== leader) ?? leader
    await callUnary(follower.client, methods.range, { key: keyNumber(0) }, within(callTimeoutMs))
    return { name, members, methods, leader, follower, remove }
  } catch (error) {
    const said = members.map(({ process }) => process.logTail()).join('\n')
    await remove()
    throw new Error(`etcd did not start: ${String(error)}\n${said}`, { cause: error })
  }
}

function measured(
  cluster: EtcdCluster,
): Pick<MeasuredSystem, 'loaders' | 'processorTimes' | 'traffic'> {
  const { members, methods, leader, follower } = cluster
  let count = 0
  const loaderOf =
    ({ client }: EtcdMember): Loader =>
    (load, signal) => {
      const write = (value: Buffer) => {
        count += 1
        return callUnary(
          client,
          methods.put,
          { key: keyNumber(count), value },
          within(callTimeoutMs),
        )
      }
      const read = () =>
        callUnary(client, methods.range, { key: keyNumber(0) }, within(callTimeoutMs))
      return runLoad({ write, read }, load, signal)
    }
  return {
    loaders: async (place: Place) => {
      if (place === 'all') return members.map(loaderOf)
      return [loaderOf(place === 'leader' ? leader : follower)]
    },
    traffic: async () => undefined,
    processorTimes: async () => {
      const times = { leader: 0, followers: 0, databases: 0 }
      for (const member of members) {
        times[member === leader ? 'leader' : 'followers'] += processorMs(member.process.pid)
      }
      return times
    },
  }
}

export function keyNumber(count: number): Buffer {
  return Buffer.from(`agora-bench-${count % keyCount}`)
}

function planMembers({ members, basePort }: SystemOptions, dir: string): EtcdMember[] {
  const names = Array.from({ length: members }, (_, id) => `etcd-${id}`)
  const clientUrl = (id: number): string => `http://127.0.0.1:${basePort + 5 * id}`
  const peerUrl = (id: number): string => `http://127.0.0.1:${basePort + 5 * id + 1}`
  const cluster = names.map((name, id) => `${name}=${peerUrl(id)}`).join(',')
  return names.map((name, id) => {
    const flags = {
      name,
      'data-dir': join(dir, name),
      'listen-client-urls': clientUrl(id),
      'advertise-client-urls': clientUrl(id),
      'listen-peer-urls': peerUrl(id),
      'initial-advertise-peer-urls': peerUrl(id),
      'initial-cluster': cluster,
      'initial-cluster-token': 'agora-bench',
    }
    const process = new MemberProcess({
      name,
      command: 'etcd',
      arguments: Object.entries(flags).map(([flag, value]) => `--${flag}=${value}`),
      environment: { PATH: processEnvironment().PATH },
      logPath: join(dir, `${name}.log`),
    })
    const address = `127.0.0.1:${basePort + 5 * id}`
    const client = new Client(address, ChannelCredentials.createInsecure(), etcdClientOptions)
    return { process, client }
  })
}

function loadMethods(): Methods {
  const method = (service: string, name: string): never =>
    loadService('lab/bench/etcd/etcd.proto', `etcdserverpb.${service}`)[name] as never
  return {
    put: method('KV', 'Put'),
    range: method('KV', 'Range'),
    status: method('Maintenance', 'Status'),
  }
}

export async function findLeader(
  members: readonly EtcdMember[],
  { status }: Methods,
  signal: AbortSignal,
): Promise<EtcdMember> {
  const giveUpAtMs = performance.now() + readyTimeoutMs
  while (performance.now() < giveUpAtMs) {
    for (const member of members) {
      const said = await callUnary(member.client, status, {}, within(statusTimeoutMs)).catch(
        unlessUnreachable,
      )
      if (said !== undefined && said.leader === said.header.memberId) return member
    }
    await sleep(50, undefined, { signal })
  }
  throw new Error(`No member has become leader within ${readyTimeoutMs} ms.`)
}

function unlessUnreachable(error: unknown): undefined {
  if (error instanceof AppError) return undefined
  throw error
}

export function within(timeoutMs: number) {
  return { deadline: { atUnixMs: Date.now() + timeoutMs } }
}
