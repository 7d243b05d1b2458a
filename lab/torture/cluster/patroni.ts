/**
 * A highly available PostgreSQL on this machine: three servers that Patroni manages with etcd, in
 * synchronous mode. All programs are Debian's: patroni, etcd-server, postgresql.
 */
import { type ChildProcess, spawn, spawnSync } from 'node:child_process'
import {
  chmodSync,
  chownSync,
  existsSync,
  mkdirSync,
  mkdtempSync,
  openSync,
  readFileSync,
  rmSync,
  writeFileSync,
} from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { childrenOf } from '../../bench/processor-time.ts'
import { createHttpClient } from '../../../platform/http/client.ts'
import { namesOrNone } from '../../../platform/missing-files.ts'
import { sendSignal, waitFor } from '../../../platform/postgres/processes.ts'
import { until } from '../../../platform/until.ts'

const serverCount = 3
/** A server that was killed first repeats its write-ahead log, and then goes back to the fork. */
const healthyTimeoutMs = 600_000
const programs = ['/usr/bin/patroni', '/usr/bin/etcd']

/** As it follows the word "needs". Undefined if all programs are installed. */
export function missingForPatroni(): string | undefined {
  return [...programs, binDir() ?? 'postgres'].every((path) => existsSync(path))
    ? undefined
    : 'Patroni, etcd and PostgreSQL (apt-get install patroni python3-etcd etcd-server postgresql)'
}

/** Of the newest PostgreSQL. */
function binDir(): string | undefined {
  const root = '/usr/lib/postgresql'
  const [newest] = namesOrNone(root)
    .map(Number)
    .sort((a, b) => b - a)
  return newest ? join(root, String(newest), 'bin') : undefined
}

type Server = { readonly name: string; readonly port: number; readonly folder: string }

export class Patroni {
  readonly #folder = mkdtempSync(join(tmpdir(), 'agora-patroni-'))
  readonly #firstPort: number
  readonly #servers: readonly Server[]
  readonly #processes = new Map<string, ChildProcess>()
  readonly #user: { readonly uid?: number; readonly gid?: number } =
    process.getuid?.() === 0 ? idsOf('postgres') : {}

  private constructor(firstPort: number) {
    this.#firstPort = firstPort
    this.#servers = Array.from({ length: serverCount }, (_, n) => {
      const name = `db${n}`
      return { name, port: firstPort + 10 + n, folder: join(this.#folder, name) }
    })
  }

  /** Uses 20 ports from this one on. */
  static async start(firstPort: number): Promise<Patroni> {
    const patroni = new Patroni(firstPort)
    try {
      patroni.#makeFolder(patroni.#folder)
      patroni.#startEtcd()
      for (const server of patroni.#servers) patroni.#startServer(server)
      await patroni.healthy()
      return patroni
    } catch (error) {
      await patroni.remove()
      throw error
    }
  }

  /** For DATABASE_URL. */
  get url(): string {
    const hosts = this.#servers.map(({ port }) => `127.0.0.1:${port}`).join(',')
    return `postgres://agora@${hosts}/agora`
  }

  /** Waits until a synchronous standby could take over. */
  async healthy(): Promise<void> {
    const isHealthy = async (): Promise<boolean> => {
      const running = (await this.#members()).filter(({ state }) => /running|streaming/.test(state))
      return running.length === serverCount && running.some(({ role }) => role === 'sync_standby')
    }
    if (await waitFor(isHealthy, { timeoutMs: healthyTimeoutMs, pollMs: 250 })) return
    throw new Error(`Patroni has no synchronous standby: ${JSON.stringify(await this.#members())}`)
  }

  /**
   * Kills the primary with SIGKILL, with Patroni itself if its machine is to die. Resolves with its
   * name.
   */
  async killPrimary({ machine }: { readonly machine: boolean }): Promise<string> {
    const leader = (await this.#members()).find(({ role }) => role === 'leader')
    const server = this.#servers.find(({ name }) => name === leader?.name)
    if (server === undefined) throw new Error('Patroni has no leader')
    if (machine) this.#processes.get(server.name)?.kill('SIGKILL')
    const postmaster = readFileSync(join(server.folder, 'data', 'postmaster.pid'), 'utf8')
    const pid = Number(postmaster.split('\n')[0])
    for (const one of [pid, ...childrenOf(pid)]) sendSignal(one, 'SIGKILL')
    return server.name
  }

  /** Starts Patroni again where it was killed. */
  restart(): void {
    for (const server of this.#servers) {
      const { exitCode, signalCode } = this.#processes.get(server.name) ?? {}
      if (exitCode !== null || signalCode !== null) this.#startServer(server)
    }
  }

  async remove(): Promise<void> {
    const stop = async (names: readonly string[]): Promise<void> => {
      const running = names.flatMap((name) => this.#processes.get(name) ?? [])
      for (const child of running) child.kill('SIGTERM')
      await until(
        () => running.every(({ exitCode, signalCode }) => exitCode !== null || signalCode !== null),
        'Patroni has stopped',
      )
    }
    await stop(this.#servers.map(({ name }) => name))
    await stop(['etcd'])
    rmSync(this.#folder, { recursive: true, force: true })
  }

  async #members(): Promise<readonly { name: string; role: string; state: string }[]> {
    for (const { port } of this.#servers) {
      const { http, close } = createHttpClient()
      const response = http.get<{ members: [] }>(`http://127.0.0.1:${port - 5}/cluster`)
      const answer = await response.catch(() => undefined).finally(close)
      if (answer !== undefined) return answer.data.members
    }
    return []
  }

  #startEtcd(): void {
    const [client, peer] = [this.#firstPort, this.#firstPort + 1].map(
      (port) => `http://127.0.0.1:${port}`,
    )
    const flags = {
      'data-dir': join(this.#folder, 'etcd'),
      'listen-client-urls': client,
      'advertise-client-urls': client,
      'listen-peer-urls': peer,
      'initial-advertise-peer-urls': peer,
      'initial-cluster': `default=${peer}`,
    }
    const words = Object.entries(flags).map(([name, value]) => `--${name}=${value}`)
    this.#spawn('etcd', '/usr/bin/etcd', words)
  }

  #startServer(server: Server): void {
    this.#makeFolder(server.folder)
    const file = join(server.folder, 'patroni.yml')
    // JSON is YAML, too.
    writeFileSync(file, JSON.stringify(this.#configurationOf(server)))
    this.#spawn(server.name, '/usr/bin/patroni', [file])
  }

  #configurationOf({ name, port, folder }: Server): object {
    const address = `127.0.0.1:${port}`
    const api = `127.0.0.1:${port - 5}`
    const trust = ['local all all trust', 'host all all 127.0.0.1/32 trust']
    return {
      scope: 'agora',
      name,
      restapi: { listen: api, connect_address: api },
      etcd3: { hosts: [`127.0.0.1:${this.#firstPort}`] },
      bootstrap: {
        // The shortest times that Patroni accepts. A dead primary is replaced, not restarted.
        dcs: {
          ttl: 20,
          loop_wait: 1,
          retry_timeout: 3,
          primary_start_timeout: 0,
          synchronous_mode: true,
          postgresql: { use_pg_rewind: true, parameters: { max_connections: 200 } },
        },
        initdb: [{ encoding: 'UTF8' }, { locale: 'C.UTF-8' }, 'data-checksums'],
      },
      postgresql: {
        listen: address,
        connect_address: address,
        data_dir: join(folder, 'data'),
        bin_dir: binDir(),
        pg_hba: [...trust, 'host replication all 127.0.0.1/32 trust'],
        authentication: {
          superuser: { username: 'agora' },
          replication: { username: 'replicator' },
        },
        // Commits wait until a standby has found the new primary.
        parameters: { unix_socket_directories: folder, wal_retrieve_retry_interval: '500ms' },
      },
    }
  }

  #makeFolder(folder: string): void {
    mkdirSync(folder, { recursive: true })
    const { uid, gid } = this.#user
    if (uid !== undefined && gid !== undefined) chownSync(folder, uid, gid)
    chmodSync(folder, 0o700)
  }

  #spawn(name: string, program: string, words: readonly string[]): void {
    const log = openSync(join(this.#folder, `${name}.log`), 'a')
    const env = { PATH: '/usr/bin:/bin', HOME: this.#folder, LC_ALL: 'C.UTF-8' }
    const stdio = ['ignore', log, log] as const
    const options = { ...this.#user, cwd: this.#folder, env, stdio: [...stdio] }
    this.#processes.set(name, spawn(program, words, options))
  }
}

function idsOf(user: string): { readonly uid: number; readonly gid: number } {
  const [uid = 0, gid = 0] = ['-u', '-g'].map((flag) =>
    Number(spawnSync('id', [flag, user], { encoding: 'utf8' }).stdout),
  )
  return { uid, gid }
}
