/** .env.example explains every variable that Agora reads, and shows its default value. */
import { readdirSync, readFileSync } from 'node:fs'
import { extname, join, relative } from 'node:path'
import { afterEach, expect, it, vi } from 'vitest'
import { assetPath, packageRoot } from '../../platform/assets.ts'
import { loadConfig } from '../../platform/config.ts'
import { ConfigReader, type Environment } from '../../platform/config-reader.ts'
import { tracesConfig } from '../../platform/observability/traces-config.ts'
import { clusterConfig } from './config.ts'

afterEach(() => vi.restoreAllMocks())

const secret = { CLUSTER_SECRET: 'sixteen letters!' }
const load = (environment: Environment = {}) =>
  loadConfig(clusterConfig, { ...secret, ...environment })

const lines = readFileSync(assetPath('.env.example'), 'utf8').split('\n')
const assignment = /^#?([A-Z][A-Z0-9_]*)=(.*)$/
const listed = new Map(
  lines.flatMap((line) => {
    const [, name, value = ''] = assignment.exec(line) ?? []
    return name === undefined ? [] : [[name, value]]
  }),
)

/** Those of the system and of other programs, which mean here what they mean everywhere. */
const common = new Set([
  'HOME',
  'NODE_COMPILE_CACHE',
  'NODE_DISABLE_COMPILE_CACHE',
  'NODE_EXTRA_CA_CERTS',
  'NODE_OPTIONS',
  'PATH',
  'RUNTIME_DIRECTORY',
  'SSL_CERT_DIR',
  'SSL_CERT_FILE',
  'SUDO_UID',
  'TERM',
  'TMPDIR',
  'TMUX',
  'USER',
  'XDG_STATE_HOME',
])

const source = String.raw`(?:\bprocess\.env|\bprocessEnvironment\(\)|\b[eE]nvironment)`
const inTypeScript = new RegExp(
  [
    // read.integer('REQUESTS_MAX', …
    String.raw`(?<=\bread\s*\.\w+\(\s*')[A-Z]\w+(?=')`,
    // process.env.TERM
    String.raw`(?<=${source}\??\.)[A-Z][A-Z0-9_]+\b(?! = )`,
    // const { XDG_STATE_HOME = '' } = process.env
    String.raw`(?<=\bconst )\{[^{}]*\}(?= = ${source}\b)`,
  ].join('|'),
  'g',
)
/** ${AGORA_HOME:-/var/lib/agora} */
const inShell = /(?<=\$\{)[A-Z][A-Z0-9_]+(?=:?[-=?+])/g
const readings: Readonly<Record<string, RegExp>> = {
  '.ts': inTypeScript,
  '.mjs': inTypeScript,
  '.sh': inShell,
}

/** By variable: where the code reads it. Scripts may explain their own variables themselves. */
function readInCode(): Map<string, string> {
  const found = new Map<string, string>()
  for (const path of sources(packageRoot)) {
    const text = readFileSync(path, 'utf8')
    for (const match of text.matchAll(readings[extname(path)] ?? /$^/g)) {
      const line = text.slice(0, match.index).split('\n').length
      for (const [name] of match[0].matchAll(/\b[A-Z][A-Z0-9_]+\b/g)) {
        const isExplained = new RegExp(`^(#|//) +${name}  +\\S`, 'm').test(text)
        if (!common.has(name) && !isExplained) {
          found.set(name, `${relative(packageRoot, path)}:${line}`)
        }
      }
    }
  }
  return found
}

const notProduct = /^\.|^(node_modules|dist|test|testing|torture|gen)$|\.test\.ts$/

function sources(folder: string): string[] {
  return readdirSync(folder, { withFileTypes: true }).flatMap((entry) => {
    if (notProduct.test(entry.name)) return []
    const path = join(folder, entry.name)
    return entry.isDirectory() ? sources(path) : [path]
  })
}

/** The variables that the configuration of the processes asks for, also by names that it makes. */
function readByProcesses(): Set<string> {
  // OpenTelemetry's packages read this one.
  const read = new Set(['OTEL_SERVICE_NAME'])
  const given: Environment = { ...secret, OTEL_TRACES_EXPORTER: 'otlp' }
  const get = (_: unknown, name: string) => {
    read.add(name)
    return given[name]
  }
  const environment = new Proxy<Environment>({}, { get })
  loadConfig(clusterConfig, environment)
  loadConfig(tracesConfig, environment)
  return read
}

it('lists every variable that is read, and no other', () => {
  const read = new Map([
    ...[...readByProcesses()].map((name) => [name, 'the configuration'] as const),
    ...readInCode(),
  ])
  const missing = [...read].filter(([name]) => !listed.has(name))
  const missingLines = missing.map(([name, where]) => `${name}, which ${where} reads`)
  expect(missingLines, 'add to .env.example').toEqual([])
  const unread = [...listed.keys()].filter((name) => !read.has(name))
  expect(unread, 'remove from .env.example: nothing reads them').toEqual([])
})

it('shows the default values', () => {
  const defaults = new Map<string, string>()
  const { integer, fraction, oneOf, list } = ConfigReader.prototype
  const noting = <Rest extends unknown[], Value>(
    method: (this: ConfigReader, variable: string, ...rest: Rest) => Value,
    defaultOf: (rest: Rest) => unknown,
  ) =>
    function (this: ConfigReader, variable: string, ...rest: Rest): Value {
      defaults.set(variable, String(defaultOf(rest)))
      return method.call(this, variable, ...rest)
    }
  const reader = ConfigReader.prototype
  vi.spyOn(reader, 'integer').mockImplementation(noting(integer, ([fallback]) => fallback))
  vi.spyOn(reader, 'fraction').mockImplementation(noting(fraction, ([fallback]) => fallback))
  vi.spyOn(reader, 'list').mockImplementation(noting(list, ([fallback]) => fallback))
  vi.spyOn(reader, 'oneOf').mockImplementation(noting(oneOf, ([, fallback]) => fallback) as never)
  load()
  const shown = new Map([...defaults.keys()].map((name) => [name, listed.get(name)]))
  expect(shown).toEqual(defaults)
  // Other variables have defaults that are not a text in the code.
  for (const [name, value] of listed) {
    if (name in secret) continue
    expect(load({ [name]: value }), `${name}=${value} is not the default`).toEqual(load())
  }
})

it('explains each variable, in lines that fit a terminal', () => {
  const unexplained = lines.filter((line, index) => {
    const before = lines[index - 1] ?? ''
    return assignment.test(line) && !assignment.test(before) && !/^# \w/.test(before)
  })
  expect(unexplained).toEqual([])
  expect(lines.filter((line) => line.length > 100)).toEqual([])
})

/** Otherwise the test above would not see what is read. `...process.env` only passes it on. */
it('only these files use process.env without the name of a variable', () => {
  const unnamed = /(?<!\.\.\.|\} = )\bprocess\.env\b(?!\.[A-Z]|,)/
  const files = sources(packageRoot).filter((path) => unnamed.test(readFileSync(path, 'utf8')))
  expect(files.map((path) => relative(packageRoot, path)).sort(), 'use platform/config.ts').toEqual(
    [
      'operations/cluster/servers.ts',
      'platform/config.ts',
      'platform/postgres/external/parameters.ts',
      'platform/settings/env-file.ts',
      'vitest.config.ts',
    ],
  )
})
