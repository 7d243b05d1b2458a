/** Another commit of Agora, built in a folder of its own, and a consortium with it. */
import { execFileSync, spawnSync } from 'node:child_process'
import { mkdirSync, mkdtempSync, readdirSync, rmSync, symlinkSync, writeFileSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { formatPartner } from '../../../consortium/config.ts'
import { identityOf } from '../../../consortium/signatures.ts'
import { packageRoot } from '../../../platform/assets.ts'
import type { ClusterOptions, TestCluster } from '../../e2e/cluster.ts'

export type Release = {
  readonly folder: string
  /** The arguments of `node` for its ./agora. */
  argv(args: readonly string[]): string[]
  /** Runs its ./agora for a cluster of any version. */
  agora(cluster: TestCluster, args: readonly string[], input?: string): ReleaseRun
  remove(): void
}

type ReleaseRun = ReturnType<TestCluster['agora']>

/** Only for a command that hangs. */
const commandTimeoutMs = 600_000

/** `$1` and so on are the `args`. It runs in this repository. */
export function shell(command: string, ...args: readonly string[]): string {
  const argv = ['-o', 'pipefail', '-ec', command, 'bash', ...args]
  return execFileSync('bash', argv, { cwd: packageRoot, encoding: 'utf8' })
}

export function hasCommit(commit: string): boolean {
  const argv = ['cat-file', '-e', `${commit}^{commit}`]
  return spawnSync('git', argv, { cwd: packageRoot }).status === 0
}

export function buildRelease(commit: string): Release {
  const folder = mkdtempSync(join(tmpdir(), 'agora-release-'))
  const remove = (): void => rmSync(folder, { recursive: true, force: true })
  try {
    // With -m, no file seems to be from the future, whatever the date of the commit is.
    shell('git archive "$1" | tar -xm -C "$2"', commit, folder)
    lendPackages(folder)
    shell('"$1" "$2/scripts/prepare.mjs"', process.execPath, folder)
  } catch (error) {
    remove()
    throw error
  }
  const argv = (args: readonly string[]) => [join(folder, 'dist/launcher/main.js'), ...args]
  const agora: Release['agora'] = (cluster, args, input = '') => {
    const options = { env: environmentFor(cluster), input, timeout: commandTimeoutMs }
    const run = spawnSync(process.execPath, argv(args), { ...options, encoding: 'utf8' })
    return { status: run.status ?? -1, stdout: run.stdout, stderr: run.stderr }
  }
  return { folder, argv, agora, remove }
}

/** With it, a command line finds the cluster, and the sessions that others have left. */
export function environmentFor({ report: { dataDir } }: TestCluster): NodeJS.ProcessEnv {
  return { ...process.env, DATA_DIR: dataDir, XDG_STATE_HOME: join(dataDir, 'sessions') }
}

/**
 * Links each of our packages, and marks them as installed. With one link for the whole folder,
 * prepare.mjs might install the packages of that commit into ours.
 */
function lendPackages(folder: string): void {
  const [ours, theirs] = [join(packageRoot, 'node_modules'), join(folder, 'node_modules')]
  mkdirSync(theirs)
  for (const name of readdirSync(ours).filter((one) => !one.startsWith('.'))) {
    symlinkSync(join(ours, name), join(theirs, name))
  }
  writeFileSync(join(theirs, '.package-lock.json'), '{}')
}

export type Marketplace = {
  readonly name: string
  readonly secret: string
  readonly basePort: number
}

/** The first buyer server has this port, counted from the base port. */
const buyerPortOffset = 20

/** The options with which `own` has `other` as its partner. */
export function asPartnerOf(own: Marketplace, other: Marketplace): ClusterOptions {
  const { name, secret, basePort } = other
  const urls = [`http://127.0.0.1:${basePort + buyerPortOffset}`]
  const { publicKey } = identityOf(name, secret)
  return {
    basePort: own.basePort,
    environment: {
      MARKETPLACE_NAME: own.name,
      PARTNERS: formatPartner({ name, urls, publicKey, unitsMax: 100 }),
    },
    prepare: async (dataDir) =>
      writeFileSync(join(dataDir, 'cluster-secret'), own.secret, { mode: 0o600 }),
  }
}
