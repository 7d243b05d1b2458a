/** ./agora where nothing points to a cluster: in an empty folder, with an empty home. */
import { spawn } from 'node:child_process'
import {
  cpSync,
  mkdirSync,
  mkdtempSync,
  readdirSync,
  rmSync,
  symlinkSync,
  writeFileSync,
} from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { afterEach, beforeEach } from 'vitest'
import { assetPath } from '../../../platform/assets.ts'
import { finished, launcher, type Run } from './launcher-process.ts'
import { password } from './yen-shop.ts'

type Surroundings = {
  readonly environment?: Readonly<Record<string, string>>
  readonly input?: string | Buffer
  /** Of another copy of Agora: see configure(). */
  readonly program?: string
}

/** Each test of the file gets a new folder with `here`, `home` and the file `password`. */
export function emptyMachine() {
  let folder = ''
  const path = (...names: string[]): string => join(folder, ...names)
  beforeEach(() => {
    folder = mkdtempSync(join(tmpdir(), 'agora surroundings ü-'))
    for (const name of ['here', 'home']) mkdirSync(path(name))
    writeFileSync(path('password'), password)
  })
  afterEach(() => rmSync(folder, { recursive: true, force: true }))

  const run = (file: string, words: string[], { environment, input = '' }: Surroundings) => {
    const { PATH, NODE_COMPILE_CACHE } = process.env
    const env = { PATH, NODE_COMPILE_CACHE, HOME: path('home'), ...environment }
    return finished(spawn(file, words, { cwd: path('here'), env }), input)
  }
  return {
    path,
    /** Runs `./agora LINE` in `here`. Every space separates two words. */
    agora: (line: string, given: Surroundings = {}): Promise<Run> =>
      run(process.execPath, [given.program ?? launcher, ...line.split(' ')], given),
    /** Runs a line of bash there, in which `agora` is ./agora. */
    shell: (line: string, given: Surroundings = {}): Promise<Run> => {
      const script = `set -o pipefail; agora() { '${process.execPath}' '${launcher}' "$@"; }; ${line}`
      return run('bash', ['--norc', '-c', script], given)
    },
    /** Makes a copy of Agora with this `.env` in the folder `agora`, and returns its program. */
    configure: (dotEnv: string, encoding: BufferEncoding = 'utf8'): string => {
      const program = copyAgora(path('agora'))
      writeFileSync(path('agora', '.env'), dotEnv, encoding)
      return program
    },
  }
}

/** Only the program needs to be a real copy: it looks for Agora's folder above itself. */
function copyAgora(copy: string): string {
  for (const name of ['package.json', '.env.example', 'dist/launcher']) {
    cpSync(assetPath(name), join(copy, name), { recursive: true })
  }
  const others = readdirSync(assetPath('dist')).filter((name) => name !== 'launcher')
  for (const name of ['node_modules', ...others.map((other) => `dist/${other}`)]) {
    symlinkSync(assetPath(name), join(copy, name))
  }
  return join(copy, 'dist/launcher/main.js')
}
