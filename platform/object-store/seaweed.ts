/** Starts SeaweedFS (`weed` in PATH) on loopback, with one bucket: for tests and benchmarks. */
import { type ChildProcess, spawn } from 'node:child_process'
import { randomBytes } from 'node:crypto'
import { once } from 'node:events'
import { mkdirSync, rmSync, writeFileSync } from 'node:fs'
import { join } from 'node:path'
import { S3mini } from 's3mini'
import { until } from '../until.ts'

export type Seaweed = {
  /** The variables for a marketplace that keeps its pictures there. */
  readonly settings: Readonly<Record<`PICTURES_S3_${'URL' | 'ACCESS_KEY' | 'SECRET_KEY'}`, string>>
  /** Keys for `settings` that may only read and list. */
  readonly readOnlyKeys: { readonly accessKey: string; readonly secretKey: string }
  readonly client: S3mini
  /** Makes it hang, with its connections open, or go on. */
  signal(signal: 'SIGSTOP' | 'SIGCONT'): void
  stop(): Promise<void>
}

const services = ['master', 'volume', 'filer', 's3']

/** Resolves when it stores objects. It uses eight ports from `firstPort` on. */
export async function startSeaweed(folder: string, firstPort: number): Promise<Seaweed> {
  const [{ accessKey, secretKey }, readOnlyKeys] = [newKeys(), newKeys()]
  const identities = [
    { name: 'agora', credentials: [{ accessKey, secretKey }], actions: ['Admin'] },
    { name: 'reader', credentials: [readOnlyKeys], actions: ['Read', 'List'] },
  ]
  mkdirSync(folder, { recursive: true })
  writeFileSync(join(folder, 's3.json'), JSON.stringify({ identities }))
  const weed = spawn('weed', argumentsFor(folder, firstPort), {
    cwd: folder,
    env: { PATH: process.env.PATH, HOME: folder },
    stdio: 'ignore',
  })
  await once(weed, 'spawn')
  const kill = (): void => {
    weed.kill('SIGKILL')
    // No flag moves these sockets.
    for (const [place, name] of services.entries()) {
      rmSync(`/tmp/seaweedfs-${name}-grpc-${firstPort + 2 * place + 1}.sock`, { force: true })
    }
  }
  process.once('exit', kill)
  const ended = once(weed, 'exit').then(() => void process.off('exit', kill))
  const stop = (): Promise<void> => {
    kill()
    return ended
  }
  const endpoint = `http://127.0.0.1:${firstPort + 2 * services.indexOf('s3')}/pictures`
  const keys = { accessKeyId: accessKey, secretAccessKey: secretKey }
  const client = new S3mini({ endpoint, region: 'us-east-1', ...keys, requestAbortTimeout: 5_000 })
  try {
    await until(() => stores(client, weed), 'SeaweedFS stores objects')
  } catch (error) {
    await stop()
    throw error
  }
  const settings = {
    PICTURES_S3_URL: endpoint,
    PICTURES_S3_ACCESS_KEY: accessKey,
    PICTURES_S3_SECRET_KEY: secretKey,
  }
  return { settings, readOnlyKeys, client, signal: (signal) => void weed.kill(signal), stop }
}

function newKeys(): Seaweed['readOnlyKeys'] {
  return { accessKey: randomBytes(8).toString('hex'), secretKey: randomBytes(16).toString('hex') }
}

function argumentsFor(folder: string, firstPort: number): string[] {
  const ports = services.flatMap((name, place) => [
    `-${name}.port=${firstPort + 2 * place}`,
    `-${name}.port.grpc=${firstPort + 2 * place + 1}`,
  ])
  return [
    'server',
    ...['-ip=127.0.0.1', '-ip.bind=127.0.0.1', ...ports],
    ...['-master.telemetry=false', '-master.peers=none', '-master.volumeSizeLimitMB=1024'],
    ...[`-dir=${folder}`, '-volume.max=32', '-volume.minFreeSpace=0'],
    ...['-filer', `-filer.localSocket=${join(folder, 'filer.sock')}`],
    ...['-s3', `-s3.config=${join(folder, 's3.json')}`, '-s3.port.iceberg=0'],
    `-s3.localSocket=${join(folder, 's3.sock')}`,
  ]
}

async function stores(client: S3mini, { exitCode }: ChildProcess): Promise<boolean> {
  if (exitCode !== null) throw new Error(`weed has ended with code ${exitCode}`)
  try {
    await client.createBucket()
    // After the first write, it adds volumes. Further writes wait for that, for about 12 s.
    const keys = ['first/ready', 'second/ready', 'third/ready']
    for (const key of keys) await client.putObject(key, 'yes')
    for (const key of keys) await client.deleteObject(key)
    return true
  } catch {
    return false
  }
}
