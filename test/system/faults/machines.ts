/** Folders that stand for machines: each has this build of Agora, and a `.env` of its own. */
import { type ChildProcess, spawn } from 'node:child_process'
import { once } from 'node:events'
import {
  cpSync,
  existsSync,
  mkdirSync,
  readdirSync,
  readFileSync,
  symlinkSync,
  writeFileSync,
} from 'node:fs'
import { basename, join } from 'node:path'
import type { ReadyReport } from '../../../operations/cluster/start/up.ts'
import { packageRoot } from '../../../platform/assets.ts'
import { parseSettings, valuesOf } from '../../../platform/settings/assignments.ts'
import { variableNames } from '../../../platform/settings/names.ts'
import { until } from '../../../platform/until.ts'

export type Settings = Readonly<Record<string, string>>
export type Run = { readonly code: number; readonly out: string; readonly said: string }

export type Running = {
  readonly child: ChildProcess
  /** What it has printed so far. */
  out(): string
  said(): string
  readonly ended: Promise<Run>
}

export class Machine {
  readonly folder: string
  readonly envPath: string
  /** The words before those of a command. */
  readonly launcher: readonly string[]
  /** What the last `up` has said so far. */
  upSaid = (): string => ''

  constructor(folder: string, settings?: Settings) {
    this.folder = folder
    this.envPath = join(folder, '.env')
    this.launcher = [process.execPath, join(folder, 'dist/launcher/main.js')]
    mkdirSync(folder)
    // A clone reads the .env beside its programs, so these cannot be links.
    const filter = (path: string): boolean => basename(path) !== '.compiled'
    cpSync(join(packageRoot, 'dist'), join(folder, 'dist'), { recursive: true, filter })
    for (const name of readdirSync(packageRoot)) {
      const isOwn = /^(dist|\.env|\.agora.*|agora\.service|Caddyfile)$/.test(name)
      if (!isOwn) symlinkSync(join(packageRoot, name), join(folder, name))
    }
    if (settings !== undefined) this.writeEnv(settings)
  }

  writeEnv(settings: Settings): void {
    const lines = Object.entries(settings).map(([name, value]) => `${name}=${value}\n`)
    writeFileSync(this.envPath, lines.join(''), { mode: 0o600 })
  }

  readEnv(): Settings {
    const text = existsSync(this.envPath) ? readFileSync(this.envPath, 'utf8') : ''
    return valuesOf(parseSettings(text, 'env'))
  }

  start(words: readonly string[], shell: Settings = {}): Running {
    const inherited = Object.entries(process.env).filter(([name]) => !variableNames().has(name))
    const env = { ...Object.fromEntries(inherited), ...shell }
    const child = spawn(process.execPath, [...this.launcher.slice(1), ...words], {
      cwd: this.folder,
      env,
      stdio: ['ignore', 'pipe', 'pipe'],
    })
    let [out, said] = ['', '']
    child.stdout.setEncoding('utf8').on('data', (text: string) => {
      out += text
    })
    child.stderr.setEncoding('utf8').on('data', (text: string) => {
      said += text
    })
    const ended = once(child, 'close').then(([code]) => ({ code: code ?? -1, out, said }))
    return { child, out: () => out, said: () => said, ended }
  }

  run(words: readonly string[], shell?: Settings): Promise<Run> {
    return this.start(words, shell).ended
  }

  async succeed(words: readonly string[], shell?: Settings): Promise<Run> {
    const run = await this.run(words, shell)
    if (run.code !== 0)
      throw new Error(`${words.join(' ')} has ended with ${run.code}:\n${run.said}`)
    return run
  }

  /** `./agora down` stops it. */
  async up(flags: readonly string[] = [], shell?: Settings): Promise<ReadyReport> {
    const { child, out, said } = this.start(['up', '--json', ...flags], shell)
    this.upSaid = said
    await until(() => out().endsWith('\n') || child.exitCode !== null, 'the marketplace is up')
    if (child.exitCode !== null) throw new Error(`The marketplace did not start:\n${said()}`)
    return JSON.parse(out())
  }
}
