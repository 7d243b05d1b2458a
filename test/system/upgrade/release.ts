/** Another commit of Agora, built in a folder of its own, and a consortium with it. */
import { execFileSync, spawnSync } from 'node:child_process'
import { createHash } from 'node:crypto'
import {
  existsSync,
  mkdirSync,
  mkdtempSync,
  readdirSync,
  readFileSync,
  renameSync,
  rmSync,
  symlinkSync,
  writeFileSync,
} from 'node:fs'
import { tmpdir } from 'node:os'
import { basename, dirname, join } from 'node:path'
import { formatPartner } from '../../../integrations/consortium/config.ts'
import { identityOf } from '../../../integrations/consortium/signatures.ts'
import { packageRoot } from '../../../platform/assets.ts'
import type { ClusterOptions, TestCluster } from '../../../lab/torture/cluster/temporary-cluster.ts'
import { type Lack, need } from '../../../platform/testing/needs.ts'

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

/** What a test needs to build this commit. A shallow clone lacks it. */
export function history(name: string): Lack {
  const { status } = spawnSync('git', ['cat-file', '-e', `${name}^{commit}`], { cwd: packageRoot })
  return need(`the git history with commit ${name}`, status === 0)
}

/** Each call gives a copy of its own. The first one builds it, with our packages. */
export function buildRelease(name: string): Release {
  const folder = mkdtempSync(join(tmpdir(), 'agora-release-'))
  const remove = (): void => rmSync(folder, { recursive: true, force: true })
  try {
    const kept = cachePathOf(name)
    lendPackages(folder)
    if (existsSync(kept)) shell('tar -xmf "$1" -C "$2"', kept, folder)
    else {
      build(name, folder)
      keep(folder, kept)
    }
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

/** As that commit builds itself, but without checking types, and without its tests and pages. */
function build(name: string, folder: string): void {
  // With -m, no file seems to be from the future, whatever the date of the commit is.
  shell('git archive "$1" | tar -xm -C "$2" && rm -r "$2/test"', name, folder)
  // Until torture had a folder of its own, the benchmarks imported the tests.
  const hasTorture = ['torture', 'lab/torture'].some((path) => existsSync(join(folder, path)))
  if (!hasTorture) rmSync(join(folder, 'bench'), { recursive: true })
  const bundler = join(folder, 'scripts/bundle.mjs')
  if (existsSync(bundler)) {
    const smaller = readFileSync(bundler, 'utf8')
      .replace(
        "import { build as buildPages } from 'vite'",
        'const buildPages = () => ({ output: [] })',
      )
      // No test runs these programs of a release.
      .replace(/^ +'(deploy|bench)\/.*\.ts',$/gm, '')
    writeFileSync(bundler, smaller)
  }
  const flags = '--noCheck --noResolve --sourceMap false'
  const compiler = `node_modules/typescript/bin/tsc -p tsconfig.build.json ${flags}`
  const bundling = existsSync(bundler) ? '"$1" scripts/bundle.mjs' : ''
  shell(`cd "$2"; "$1" ${compiler}; ${bundling}`, process.execPath, folder)
}

/**
 * Among our packages, so whoever can change a build there can change what tests run anyway. A build
 * contains their code and the paths to them, so the name depends on both.
 */
function cachePathOf(name: string): string {
  const inputs = ['package-lock.json', 'test/system/upgrade/release.ts'].map((path) =>
    readFileSync(join(packageRoot, path), 'utf8'),
  )
  const all = [shell('git rev-parse "$1^{commit}"', name), packageRoot, tmpdir(), ...inputs]
  const hash = createHash('sha256').update(JSON.stringify(all)).digest('hex').slice(0, 16)
  return join(packageRoot, 'node_modules/.cache/agora-releases', encodeURIComponent(name), hash)
}

/** It has its name only once it is complete. Earlier builds of the commit are deleted. */
function keep(folder: string, path: string): void {
  const home = dirname(path)
  mkdirSync(home, { recursive: true })
  // Another test file may be writing or reading the same build, so that one stays.
  const earlier = readdirSync(home).filter((name) => !name.startsWith(basename(path)))
  for (const name of earlier) rmSync(join(home, name), { recursive: true, force: true })
  const draft = `${path}.${process.pid}.new`
  shell('tar -cf "$1" -C "$2" --exclude ./node_modules .', draft, folder)
  renameSync(draft, path)
}

/** With it, a command line finds the cluster, and the sessions that others have left. */
export function environmentFor({ report: { dataDir } }: TestCluster): NodeJS.ProcessEnv {
  return { ...process.env, DATA_DIR: dataDir, XDG_STATE_HOME: join(dataDir, 'sessions') }
}

/** One link for each, so that nothing that this commit writes there ends up among ours. */
function lendPackages(folder: string): void {
  const [ours, theirs] = [join(packageRoot, 'node_modules'), join(folder, 'node_modules')]
  mkdirSync(theirs)
  for (const name of readdirSync(ours).filter((one) => !one.startsWith('.'))) {
    symlinkSync(join(ours, name), join(theirs, name))
  }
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
      CONSORTIUM: formatPartner({ name, urls, publicKey, unitsMax: 100 }),
    },
    prepare: async (dataDir) =>
      writeFileSync(join(dataDir, 'cluster-secret'), own.secret, { mode: 0o600 }),
  }
}
