/**
 * Loads the configuration of a process from its environment. Each package declares its variables in
 * its own config.ts, as a function of a ConfigReader. This file has the variables that every
 * process or several packages read. .env.example explains all of them.
 */
import { existsSync } from 'node:fs'
import { homedir } from 'node:os'
import { dirname, resolve } from 'node:path'
import process from 'node:process'
import { parseEnv } from 'node:util'
import { messageOf } from '../common/errors.ts'
import { isLoopback } from '../common/host-port.ts'
import { assetPath, isPackage } from './assets.ts'
import type { Credentials } from './secrets/cluster-key.ts'
import { ConfigError, ConfigReader, type Environment } from './config-reader.ts'
import { otherName } from './former-names.ts'
import { logLevels } from './observability/log.ts'
import { whyForeign } from './private-folder.ts'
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
    /** Where to send traces. Undefined: there are none. */
    tracesUrl: read.url('OTEL_EXPORTER_OTLP_ENDPOINT', ['http', 'https']),
  }
}

/** The processes of a cluster recognise each other by this secret. */
export function secretConfig(read: ConfigReader) {
  const hint = 'the same for all processes (./agora up makes one)'
  return { clusterSecret: read.secret('CLUSTER_SECRET', { required: true, hint }) ?? '' }
}

/**
 * Reads the variables that `declare` asks for, and those of every process. Throws a ConfigError
 * with all problems. By default the variables come from processEnvironment().
 */
export function loadConfig<Own extends object>(
  declare: (read: ConfigReader) => Own,
  environment: Environment = processEnvironment(),
): Own & ProcessConfig {
  const read = new ConfigReader(environment)
  const config = { ...declare(read), ...processConfig(read) }
  const problems = read.problems()
  if (problems.length > 0) throw new ConfigError(problems)
  return { ...config, warnings: unencrypted(read, config.tls) }
}

/** For the main file of a process: prints all problems to stderr and exits with code 2. */
export function loadConfigOrExit<Own extends object>(
  declare: (read: ConfigReader) => Own,
  environment?: Environment,
): Own & ProcessConfig {
  try {
    return loadConfig(declare, environment)
  } catch (error) {
    if (!(error instanceof ConfigError || error instanceof RefusedFile)) throw error
    const example = isPackage ? assetPath('.env.example') : '.env.example'
    process.stderr.write(`${error.message}\nSee ${example} for what each variable means.\n`)
    process.exit(2)
  }
}

const pathVariables = ['DATA_DIR', 'TLS_CA', 'TLS_CERT', 'TLS_KEY', 'SCREENING_RULES']

/**
 * The `.env` of this process, which need not exist. A clone has its own: a file of this name where
 * the user is belongs to another project. An installed package takes that of the current folder.
 */
export const settingsFile = isPackage ? settingsHere() : assetPath('.env')

function settingsHere(): string | undefined {
  if (!existsSync('.env')) return undefined
  const path = resolve('.env')
  // With NODE_OPTIONS in it, another user could let our processes run their code.
  const foreign = whyForeign(path, { isDefault: true })
  if (foreign === undefined) return path
  process.stderr.write(`${path} is not used: ${foreign}.\n`)
  return undefined
}

/** process.env, completed by settingsFile. Pass the result on to processes that you start. */
export function processEnvironment(): Environment {
  if (settingsFile !== undefined) addSettings(settingsFile)
  for (const name of pathVariables) {
    const path = process.env[name]
    if (path !== undefined) process.env[name] = expandHome(path)
  }
  return process.env
}

function addSettings(file: string): void {
  const settings = readSettings(file)
  for (const [name, value] of Object.entries(settings)) {
    if (value === undefined) continue
    // The environment comes before the file, also under the other name of a variable.
    const other = otherName(name)
    if (other !== undefined && !(other in settings) && (process.env[other] ?? value) !== value) {
      // A supervisor that knows only one name passes on what it reads in the file under the other.
      if (process.env[name] === value) delete process.env[name]
      continue
    }
    const isPath = pathVariables.includes(name) && value !== ''
    process.env[name] ??= isPath ? resolve(dirname(file), expandHome(value)) : value
  }
}

function readSettings(file: string): Readonly<Record<string, string | undefined>> {
  try {
    return parseEnv(readText(file))
  } catch (error) {
    // Python keeps a virtual environment in a folder of this name.
    const isMissing = error instanceof Error && 'code' in error
    if (isMissing && ['ENOENT', 'EISDIR'].includes(String(error.code))) return {}
    throw error
  }
}

/**
 * Where no shell does it, as in a file. Otherwise there would be a folder called `~`, and whoever
 * removes it with `rm -r ~` loses everything.
 */
export function expandHome(path: string): string {
  return path.replace(/^(~|\$HOME|\$\{HOME\})(?=\/|$)/, () => homedir())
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
    const path = read.optional(name)
    if (path !== undefined) {
      try {
        readText(path)
      } catch (error) {
        read.refuse(name, `a file that can be read (${messageOf(error)})`)
      }
    } else if (given.length > 0) {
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
