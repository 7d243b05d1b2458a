/** Runs the program of a real object store on loopback: for tests, drills and benchmarks. */
import { execFile, spawn } from 'node:child_process'
import { randomBytes } from 'node:crypto'
import { once } from 'node:events'
import { mkdirSync } from 'node:fs'
import { connect } from 'node:net'
import { promisify } from 'node:util'
import { S3mini } from 's3mini'
import { until } from '../until.ts'
import type { BucketConfig } from './s3-client.ts'

export type Keys = Pick<BucketConfig, 'accessKey' | 'secretKey'>

type Settings<Prefix extends string> = Readonly<
  Record<`${Prefix}_${'URL' | 'ACCESS_KEY' | 'SECRET_KEY'}`, string>
>

/** It begins with one bucket, `pictures`. Its region is the default one. */
export type LocalS3 = {
  readonly bucket: BucketConfig
  /** The variables for a marketplace that keeps its pictures in that bucket. */
  readonly settings: Settings<'PICTURES_S3'>
  /** Keys that may only read and list. */
  readonly readOnlyKeys: Keys
  /** For that bucket. */
  readonly client: S3mini
  /** Resolves when the new bucket stores objects. It has the same keys. */
  addBucket(name: string): Promise<BucketConfig>
  /** Makes it hang, with its connections open, or go on. */
  signal(signal: 'SIGSTOP' | 'SIGCONT'): void
  stop(): Promise<void>
}

/** What differs between the S3 servers. */
export type S3Program = {
  /** All its files are here. */
  readonly folder: string
  readonly command: readonly [string, ...string[]]
  readonly environment?: Readonly<Record<string, string>>
  /** Of its S3 API. */
  readonly port: number
  readonly keys: Keys
  readonly readOnlyKeys: Keys
  /** Runs once, when the program takes connections. */
  setUp?(): Promise<void>
  /** Default: S3's own call does it. */
  createBucket?(name: string): Promise<void>
  /** Removes what the program leaves outside its folder. */
  cleanUp?(): void
}

export const localRegion = 'us-east-1'
/** A write that is given up may still land, after the object was deleted. So this is long. */
const REQUEST_MAX_MS = 30_000

/** They have the form that Garage demands. */
export function newKeys(): Keys {
  const hex = (bytes: number): string => randomBytes(bytes).toString('hex')
  return { accessKey: `GK${hex(12)}`, secretKey: hex(32) }
}

export function settingsFor<Prefix extends 'BACKUP_S3' | 'PICTURES_S3'>(
  prefix: Prefix,
  { url, accessKey, secretKey }: BucketConfig,
): Settings<Prefix> {
  return {
    [`${prefix}_URL`]: url,
    [`${prefix}_ACCESS_KEY`]: accessKey,
    [`${prefix}_SECRET_KEY`]: secretKey,
  } as Settings<Prefix>
}

export function clientOf({ url: endpoint, region, accessKey, secretKey }: BucketConfig): S3mini {
  const keys = { accessKeyId: accessKey, secretAccessKey: secretKey }
  return new S3mini({ endpoint, region, ...keys, requestAbortTimeout: REQUEST_MAX_MS })
}

/** Without the caller's variables, so that no program finds a proxy or somebody's real keys. */
const surroundings = (folder: string, environment: S3Program['environment']) => ({
  cwd: folder,
  env: { PATH: process.env.PATH, HOME: folder, ...environment },
})

/** Runs an S3 server's command line tool, and resolves with its output. */
export async function runTool(
  folder: string,
  [name, ...words]: S3Program['command'],
  environment?: S3Program['environment'],
): Promise<string> {
  return (await promisify(execFile)(name, words, surroundings(folder, environment))).stdout
}

async function takesConnections(port: number): Promise<void> {
  const socket = connect(port, '127.0.0.1')
  await once(socket, 'connect').finally(() => socket.destroy())
}

/** Resolves when it stores objects. It ends with this process at the latest. */
export async function startProgram(program: S3Program): Promise<LocalS3> {
  const { folder, port, keys, readOnlyKeys } = program
  const [name, ...words] = program.command
  mkdirSync(folder, { recursive: true })
  const child = spawn(name, words, {
    ...surroundings(folder, program.environment),
    stdio: 'ignore',
  })
  await once(child, 'spawn')
  const kill = (): void => {
    child.kill('SIGKILL')
    program.cleanUp?.()
  }
  process.once('exit', kill)
  const ended = once(child, 'exit').then(() => void process.off('exit', kill))
  const stop = (): Promise<void> => {
    kill()
    return ended
  }
  const origin = `http://127.0.0.1:${port}`

  const untilItWorks = (work: () => Promise<unknown>, what: string): Promise<void> =>
    until(() => {
      if (child.exitCode !== null) throw new Error(`${name} has ended with code ${child.exitCode}`)
      return work().then(
        () => true,
        () => false,
      )
    }, `${name} ${what}`)

  async function addBucket(bucketName: string): Promise<BucketConfig> {
    const bucket = { url: `${origin}/${bucketName}`, region: localRegion, ...keys }
    const client = clientOf(bucket)
    await program.createBucket?.(bucketName)
    await untilItWorks(async () => {
      if (program.createBucket === undefined) await client.createBucket()
      // After the first write, SeaweedFS adds volumes. Further writes wait for that, up to 12 s.
      const names = ['first/ready', 'second/ready', 'third/ready']
      for (const key of names) await client.putObject(key, 'yes')
      for (const key of names) await client.deleteObject(key)
    }, 'stores objects')
    return bucket
  }

  try {
    await untilItWorks(() => takesConnections(port), 'takes connections')
    await program.setUp?.()
    const bucket = await addBucket('pictures')
    return {
      bucket,
      settings: settingsFor('PICTURES_S3', bucket),
      readOnlyKeys,
      client: clientOf(bucket),
      addBucket,
      signal: (signal) => void child.kill(signal),
      stop,
    }
  } catch (error) {
    await stop()
    throw error
  }
}
