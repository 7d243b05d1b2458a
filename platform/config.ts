/**
 * Loads the configuration of a process from its environment. Each package declares its variables in
 * its own config.ts, as a function of a ConfigReader. This file has the variables that every
 * process or several packages read. .env.example explains all of them.
 */
import { resolve } from 'node:path'
import process from 'node:process'
import { isLoopback } from '../common/host-port.ts'
import { assetPath, isPackage } from './assets.ts'
import { type Credentials, isDamagedPart } from './secrets/cluster-key.ts'
import { ConfigError, type ConfigProblem, ConfigReader, type Environment } from './config-reader.ts'
import { logLevels } from './observability/log.ts'
import { whyForeign } from './private-folder.ts'
import { publicConfig } from './public-config.ts'
import {
  addValues,
  mistakesIn,
  originOf,
  readValues,
  refuseMistakes,
  settingsFile,
} from './settings/env-file.ts'
import { goneProblems } from './settings/gone.ts'
import { write } from './terminal/style.ts'
import { RefusedFile, readText } from './text-file.ts'

export type TlsFiles = {
  readonly caPath: string
  readonly certPath: string
  readonly keyPath: string
}

export type ProcessConfig = ReturnType<typeof processConfig> & {
  /** Settings that work but are risky. Log them at the start. */
  readonly warnings: readonly string[]
}

function processConfig(read: ConfigReader) {
  return {
    /** For REST and SOAP. Undefined: these connections are not encrypted. */
    tls: readTls(read),
    /** Absolute. */
    dataDir: readDataDir(read),
    logLevel: read.oneOf('LOG_LEVEL', logLevels, 'info'),
    ...publicConfig(read),
  }
}

/** The processes of a cluster recognise each other by this secret. */
export function secretConfig(read: ConfigReader) {
  const hint = 'the same for all processes (./agora up makes one)'
  const clusterSecret = read.secret('CLUSTER_SECRET', { required: true, hint }) ?? ''
  if (isDamagedPart(clusterSecret)) read.refuse('CLUSTER_SECRET', 'all that ./agora secret prints')
  return { clusterSecret }
}

/** Whether a command can do without the variable of this problem. It then has its default. */
export type Tolerance = (problem: ConfigProblem) => boolean

/**
 * Reads the variables that `declare` asks for, and those of every process. Throws a ConfigError
 * with all problems. By default the variables come from processEnvironment().
 */
export function loadConfig<Own extends object>(
  declare: (read: ConfigReader) => Own,
  environment: Environment = processEnvironment(),
  tolerates: Tolerance = () => false,
): Own & ProcessConfig {
  const read = new ConfigReader(environment)
  const config = { ...declare(read), ...processConfig(read) }
  const problems = [...goneProblems(environment), ...read.problems()].filter(
    (one) => !tolerates(one),
  )
  if (problems.length > 0) throw new ConfigError(problems)
  return { ...config, warnings: unencrypted(read, config.tls) }
}

/** For the main file of a process: prints all problems to stderr and exits with code 2. */
export function loadConfigOrExit<Own extends object>(
  declare: (read: ConfigReader) => Own,
  environment?: Environment,
): Own & ProcessConfig {
  try {
    if (environment === undefined) refuseMistakes()
    return loadConfig(declare, environment)
  } catch (error) {
    if (!(error instanceof ConfigError || error instanceof RefusedFile)) throw error
    write('stderr', `${error instanceof ConfigError ? explained(error) : error.message}\n`)
    process.exit(2)
  }
}

/** For people, with the lines of `.env` that may be the cause. */
export function explained({ problems }: ConfigError): string {
  const located = new ConfigError(problems, (name) => originOf(name, processEnvironment()))
  const example = isPackage ? assetPath('.env.example') : '.env.example'
  const advice = `See ${example} for what each variable means.`
  return [...mistakesIn(), located.message, advice].join('\n')
}

type FileAtStart = {
  readonly values: Readonly<Record<string, string>>
  /** Those of its variables that the environment did not have. */
  readonly added: readonly string[]
}

let atStart: FileAtStart | undefined

/** The file is read only once, so a process that runs does not see later changes. */
function fileAtStart(): FileAtStart {
  if (atStart !== undefined) return atStart
  const values = readValues(settingsFile)
  atStart = { values, added: Object.keys(values).filter((name) => !(name in process.env)) }
  return atStart
}

/** What `.env` said when this process first read it. */
export function settingsAtStart(): Readonly<Record<string, string>> {
  return fileAtStart().values
}

/** process.env, completed by `.env`. Pass the result on to processes that you start. */
export function processEnvironment(): Environment {
  addValues(process.env, settingsAtStart())
  return process.env
}

/** process.env without what `.env` has added. */
export function shellEnvironment(): Environment {
  const { added } = fileAtStart()
  return Object.fromEntries(Object.entries(process.env).filter(([name]) => !added.includes(name)))
}

/** Undefined without files. */
export function readCredentials(tls: TlsFiles | undefined): Credentials | undefined {
  if (tls === undefined) return undefined
  const { caPath, certPath, keyPath } = tls
  return { ca: readText(caPath), certificate: readText(certPath), key: readText(keyPath) }
}

function readDataDir(read: ConfigReader): string {
  const chosen = read.optional('DATA_DIR')
  const dataDir = resolve(chosen ?? '.agora')
  const foreign = whyForeign(dataDir, { isDefault: chosen === undefined })
  if (foreign !== undefined) read.refuse('DATA_DIR', `a folder of your own (${foreign})`)
  return dataDir
}

function readTls(read: ConfigReader): TlsFiles | undefined {
  const names = ['TLS_CA', 'TLS_CERT', 'TLS_KEY'] as const
  const given = names.filter((name) => read.optional(name) !== undefined)
  for (const name of names) {
    if (read.file(name) === undefined && given.length > 0) {
      read.refuse(name, `a file, because ${given.join(' and ')} is set (all three or none)`)
    }
  }
  const [caPath, certPath, keyPath] = names.map((name) => read.optional(name))
  if (caPath === undefined || certPath === undefined || keyPath === undefined) return undefined
  return { caPath, certPath, keyPath }
}

/** Warns of connections that others on the network can read. Those to replicas are encrypted. */
function unencrypted(read: ConfigReader, tls: TlsFiles | undefined): string[] {
  const warnings: string[] = []
  const open = ['SELLER_SERVERS', 'BUYER_SERVERS', 'ADMIN_PORTALS', 'ORDER_PORTALS']
  const servers = tls === undefined ? exposed(read, open) : []
  if (servers.length > 0) {
    warnings.push(
      `Connections to ${servers.join(', ')} are not encrypted: others on the network can read ` +
        'passwords and card numbers. Set TLS_CA, TLS_CERT and TLS_KEY.',
    )
  }
  const isHttp = /^http:/i.test(read.optional('PAYMENT_URL') ?? '')
  if (isHttp && exposed(read, ['PAYMENT_URL']).length > 0) {
    warnings.push(
      'Connections to the payment service are not encrypted: others on the network can read card ' +
        'numbers, and the key that reverses payments. Let PAYMENT_URL begin with https://.',
    )
  }
  return warnings
}

/** The hosts of these variables that other machines can reach. */
function exposed(read: ConfigReader, variables: readonly string[]): string[] {
  const hosts = new Set(read.addresses(variables).map(({ host }) => host))
  return [...hosts].filter((host) => !isLoopback(host))
}
