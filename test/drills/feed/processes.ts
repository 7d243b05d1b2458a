/**
 * The processes of the drill besides the cluster: readers and a broker. They return when killed.
 */
import { type ChildProcess, spawn } from 'node:child_process'
import { once } from 'node:events'
import { existsSync, writeFileSync } from 'node:fs'
import { userInfo } from 'node:os'
import { join } from 'node:path'
import { assetPath } from '../../../platform/assets.ts'
import type { ReaderPlan } from './reader.ts'

export class Returning {
  readonly #words: readonly [string, ...string[]]
  #child: ChildProcess

  constructor(...words: readonly [string, ...string[]]) {
    this.#words = words
    this.#child = this.#start()
  }

  async killAndRestart(): Promise<void> {
    await this.kill()
    this.#child = this.#start()
  }

  async kill(): Promise<void> {
    if (this.#child.kill('SIGKILL')) await once(this.#child, 'exit')
  }

  signal(name: NodeJS.Signals): void {
    this.#child.kill(name)
  }

  #start(): ChildProcess {
    const [program, ...words] = this.#words
    // Mosquitto warns at each start.
    const errors = program === mosquitto ? 'ignore' : 'inherit'
    return spawn(program, words, { stdio: ['pipe', 'ignore', errors] })
  }
}

export function startReader(plan: ReaderPlan): Returning {
  const program = assetPath('dist/test/drills/feed/reader.js')
  return new Returning(process.execPath, program, JSON.stringify(plan))
}

export const mosquitto = ['/usr/sbin/mosquitto', '/usr/bin/mosquitto'].find(existsSync)

/** It saves only now and then, so each kill makes it forget messages that it has acknowledged. */
export function startMosquitto(program: string, folder: string, port: number): Returning {
  const file = join(folder, 'mosquitto.conf')
  const settings = [
    `listener ${port} 127.0.0.1`,
    'allow_anonymous true',
    `user ${userInfo().username}`,
    'log_dest none',
    'persistence true',
    `persistence_location ${folder}/`,
    'autosave_interval 5',
    'max_queued_messages 0',
  ]
  writeFileSync(file, `${settings.join('\n')}\n`)
  return new Returning(program, '-c', file)
}
