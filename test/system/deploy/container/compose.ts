/**
 * Does with systemd-nspawn what `docker compose` does with compose.yaml. The container and its host
 * are two network namespaces with no route out.
 */
import { type ChildProcess, execFileSync, spawn } from 'node:child_process'
import { once } from 'node:events'
import { mkdtempSync, rmSync } from 'node:fs'
import { basename, join } from 'node:path'
import { createNamespaces, type Namespaces } from '../../../../lab/bench/namespaces.ts'
import { assetPath } from '../../../../platform/assets.ts'
import { sendSignal } from '../../../../platform/postgres/processes.ts'
import { readOrEmpty } from '../../../../platform/missing-files.ts'
import { seldom, until } from '../../../../platform/until.ts'
import { folderOnDisk } from '../../../runner/scratch.ts'
import { type Ran, ran } from '../hosts.ts'
import { buildImage, type Image, spawnIn } from './build.ts'
import { readService, type Service } from './files.ts'

const [container, host] = [0, 1]

export class Compose {
  readonly folder = mkdtempSync(join(folderOnDisk(), 'agora-container-'))
  readonly #service: Service = readService()
  readonly #namespaces: Namespaces = createNamespaces(basename(this.folder), 2)
  /** Of the container, on the network that it shares with the host. */
  readonly address: string = this.#namespaces.addresses[container] ?? ''
  #image!: Image
  #ended: Promise<Ran> | undefined
  #starts = 0

  async build(): Promise<void> {
    this.#image = await buildImage(join(this.folder, 'image'))
    for (const { name, path } of this.#service.volumes) {
      execFileSync('cp', ['-a', join(this.#image.root, path), join(this.folder, name)])
    }
    const publisher = assetPath('dist/test/system/deploy/container/publish.js')
    const { stdout } = this.#spawnAtHost([process.execPath, publisher, this.address])
    await once(stdout as NodeJS.ReadableStream, 'data')
  }

  /**
   * Starts a new container, with another host name and without the files of the last one. `change`
   * gets the image's command. Resolves with what Agora has printed until it was ready.
   */
  async up(change: (command: readonly string[]) => readonly string[]): Promise<string> {
    this.#starts += 1
    const flags = [
      '--volatile=overlay',
      `--hostname=container-${this.#starts}`,
      `--network-namespace-path=/run/netns/${basename(this.folder)}-${container}`,
      // As much as Docker gives it.
      '--tmpfs=/dev/shm:size=64m,mode=1777',
      ...this.#service.volumes.map(({ name, path }) => `--bind=${join(this.folder, name)}:${path}`),
    ]
    const child = spawnIn(this.#image, flags, change(this.#image.command))
    this.#ended = ran(child)
    let said = ''
    child.stderr?.on('data', (text: string) => {
      said += text
    })
    const isReady = (): boolean => said.includes('Ctrl-C stops everything')
    await until(() => isReady() || child.exitCode !== null, 'the container is ready', seldom)
    if (!isReady()) throw new Error(`The container has ended: ${(await this.#ended).said}`)
    return said
  }

  /** Runs a command of the shell in the container. */
  exec(line: string, input = ''): Promise<Ran> {
    const { user, workdir, environment } = this.#image
    const variables = {
      PATH: '/usr/local/bin:/usr/bin:/bin',
      HOME: `/home/${user}`,
      ...environment,
    }
    const words = [
      ...['--target', String(this.#pids().main), '--mount', '--uts', '--ipc', '--net', '--pid'],
      ...['setpriv', `--reuid=${user}`, `--regid=${user}`, '--clear-groups'],
      ...['env', '-i', '-C', workdir, ...Object.entries(variables).map((pair) => pair.join('='))],
    ]
    return answered(spawn('nsenter', [...words, 'sh', '-c', line]), input)
  }

  checkHealth(): Promise<Ran> {
    return this.exec(this.#image.healthCheck)
  }

  /** Runs a program at the host, where the ports are published. */
  atHost(words: readonly string[], input = ''): Promise<Ran> {
    return answered(this.#spawnAtHost(words), input)
  }

  /** Resolves with all that the container has printed. */
  async stop(): Promise<Ran> {
    // Docker's init passes the signal on to its child. That of systemd-nspawn would not.
    sendSignal(this.#pids().main, 'SIGTERM')
    const timer = setTimeout(() => void this.kill(), this.#service.stop_grace_period)
    return await (this.#ended as Promise<Ran>).finally(() => clearTimeout(timer))
  }

  async kill(): Promise<void> {
    sendSignal(this.#pids().init, 'SIGKILL')
    await this.#ended
  }

  async remove(): Promise<void> {
    this.#namespaces.remove()
    await this.#ended
    rmSync(this.folder, { recursive: true, force: true })
  }

  /** The ids on this machine of the container's first two processes. */
  #pids(): { readonly init: number; readonly main: number } {
    const [init, main] = this.#namespaces
      .pids(container)
      .map((pid) => ({ pid, ids: /^NSpid:.*\d\t(\d+)$/m.exec(readOrEmpty(`/proc/${pid}/status`)) }))
      .filter(({ ids }) => ids !== null)
      .sort((a, b) => Number(a.ids?.[1]) - Number(b.ids?.[1]))
    if (init === undefined || main === undefined) throw new Error('The container does not run.')
    return { init: init.pid, main: main.pid }
  }

  #spawnAtHost(words: readonly string[]): ChildProcess {
    const inside = this.#namespaces.inside(host, 'exec "$@"')
    const env = { PATH: process.env.PATH, HOME: this.folder }
    return spawn(inside.command, [...inside.arguments, 'sh', ...words], { cwd: this.folder, env })
  }
}

function answered(child: ChildProcess, input: string): Promise<Ran> {
  child.stdin?.on('error', () => {}).end(input)
  return ran(child)
}
