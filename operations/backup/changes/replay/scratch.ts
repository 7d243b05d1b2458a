/**
 * A temporary folder, with a PostgreSQL server in it if one is needed. It holds personal data that
 * is not encrypted, so it must not outlive this process, however that ends.
 */
import { type ChildProcessByStdio, spawn } from 'node:child_process'
import { once } from 'node:events'
import { mkdtemp, readdir, rm } from 'node:fs/promises'
import { join, resolve } from 'node:path'
import type { Writable } from 'node:stream'
import { type Client, escapeIdentifier } from 'pg'
import { assert } from '../../../../common/assert.ts'
import { clientConfig, newClient } from '../../../../platform/postgres/connections.ts'
import { removePostgresData } from '../../../../platform/postgres/embedded/embedded-server.ts'
import { type Postgres, startPostgres } from '../../../../platform/postgres/postgres.ts'
import { makePrivateFolder } from '../../../../platform/private-folder.ts'

/** Two connections to a database of its own. COPY cannot use the pipelined one. */
export type ScratchDatabase = { readonly plain: Client; readonly pipelined: Client }

const prefix = 'rolling-'
const runtimeName = 'rolling'
/** Two for each of up to ten parts, and those of the server itself. */
const CONNECTIONS_MAX = 32

/**
 * Its input ends when this process does, also after SIGKILL. Then it stops the server, whose id is
 * the only line of that input, and deletes the folder.
 */
const janitorScript = `
  read server; read end
  if [ -n "$server" ] && kill -QUIT "$server"; then
    for second in 1 2 3 4 5; do kill -0 "$server" && sleep 1; done
  fi
  rm -rf -- "$1"`

export class Scratch {
  readonly folder: string
  readonly #janitor: ChildProcessByStdio<Writable, null, null>
  readonly #clients: Client[] = []
  #server: Promise<{ readonly postgres: Postgres; readonly admin: Client }> | undefined

  private constructor(folder: string) {
    this.folder = folder
    this.#janitor = spawn('/bin/sh', ['-c', janitorScript, 'agora-janitor', folder], {
      // In a process group of its own, so that Ctrl-C does not reach it.
      detached: true,
      stdio: ['pipe', 'ignore', 'ignore'],
    })
    this.#janitor.unref()
    // If somebody has killed it, remove() still does its work.
    this.#janitor.stdin.on('error', () => undefined)
  }

  /** Also deletes what a power cut has left in `parent`. */
  static async createIn(parent: string): Promise<Scratch> {
    makePrivateFolder(parent)
    for (const name of await readdir(parent)) {
      if (name.startsWith(prefix)) await removeFolder(join(parent, name))
    }
    const scratch = new Scratch(await mkdtemp(resolve(parent, prefix)))
    await once(scratch.#janitor, 'spawn')
    return scratch
  }

  /** The first call starts the server. */
  async createDatabase(database: string): Promise<ScratchDatabase> {
    this.#server ??= this.#start()
    const { postgres, admin } = await this.#server
    const { socketDir } = postgres
    assert(socketDir !== undefined, 'an embedded server has a socket')
    await admin.query(`CREATE DATABASE ${escapeIdentifier(database)}`)
    const connect = async (pipeline: boolean): Promise<Client> => {
      const config = clientConfig({ kind: 'socket', socketDir }, runtimeName, { pipeline })
      const client = newClient({ ...config, database })
      // Its next query fails, too.
      client.on('error', () => undefined)
      await client.connect()
      this.#clients.push(client)
      return client
    }
    return { plain: await connect(false), pipelined: await connect(true) }
  }

  /** Returns a DiskFull if a full disk has caused an error of the server, otherwise `error`. */
  async explain(error: unknown): Promise<unknown> {
    const server = await this.#server?.catch(() => undefined)
    return (await server?.postgres.explain(error)) ?? error
  }

  /** Statements that are still under way fail. */
  async remove(): Promise<void> {
    const server = await this.#server?.catch(() => undefined)
    await server?.postgres.stop()
    await Promise.allSettled(this.#clients.map((client) => client.end()))
    await removeFolder(this.folder)
    this.#janitor.kill()
    this.#janitor.stdin.destroy()
  }

  async #start(): Promise<{ readonly postgres: Postgres; readonly admin: Client }> {
    const options = { dataDir: this.folder, runtimeName, maxConnections: CONNECTIONS_MAX }
    const postgres = await startPostgres(options)
    this.#janitor.stdin.write(`${postgres.serverPid}\n`)
    const admin = await postgres.connect('admin')
    // Nothing here has to survive a crash.
    await admin.query('ALTER SYSTEM SET fsync = off')
    await admin.query('SELECT pg_reload_conf()')
    return { postgres, admin }
  }
}

async function removeFolder(folder: string): Promise<void> {
  await removePostgresData(folder)
  await rm(folder, { recursive: true, force: true, maxRetries: 3 })
}
