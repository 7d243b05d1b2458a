// Installs the packages and builds, if something has changed since the last time. `npm start`, `npm
// test` and `./agora` run this first. It uses only Node, because a fresh clone has nothing else.
// Processes that start at the same time take turns.
//
//   --force           always builds
//   --package         also makes dist/ ready to be packed (package.mjs)
//   --after-install   for npm's `prepare`: like --package if another project installs this one
import { spawn, spawnSync } from 'node:child_process'
import {
  existsSync,
  mkdirSync,
  readdirSync,
  readFileSync,
  realpathSync,
  rmSync,
  statSync,
  utimesSync,
  writeFileSync,
} from 'node:fs'
import { join } from 'node:path'
import process from 'node:process'
import { setTimeout as sleep } from 'node:timers/promises'
import { exitIfNodeIsTooOld } from '#node-version'

exitIfNodeIsTooOld()
// With the umask 000 of some services, everybody could change the programs.
process.umask(process.umask() | 0o002)
// Older versions do not have import.meta.dirname.
const root = join(import.meta.dirname, '..')

/** Names the step that is running, and the processes that work on it. Left behind if they are killed. */
const lock = join(root, '.preparing')
const installing = 'Installing packages'

/** The id and the start time, because the system reuses ids. Undefined when the process has ended. */
function identify(pid) {
  if (process.platform === 'linux') {
    const stat = read(`/proc/${pid}/stat`)
    const [state, ...fields] = stat?.slice(stat.lastIndexOf(')') + 2).split(' ') ?? ['Z']
    return state === 'Z' ? undefined : `${pid} ${fields[18]}`
  }
  const env = { ...process.env, LC_ALL: 'C', TZ: 'UTC' }
  const { stdout } = spawnSync('ps', ['-o', 'lstart=', '-p', pid], { env, encoding: 'utf8' })
  return stdout?.trim() ? `${pid} ${stdout.trim()}` : undefined
}

function read(path) {
  try {
    return readFileSync(path, 'utf8')
  } catch {
    return undefined
  }
}

function writeLock(step, pids, options) {
  writeFileSync(lock, [step, ...pids.map((pid) => identify(String(pid)))].join('\n'), options)
}

/** The folder belongs to somebody else. A build that is there is good enough, even if it is old. */
function refuseToWrite({ code }) {
  if (existsSync(join(root, 'dist', 'launcher', 'main.js')) && !mustBuild) {
    console.error(`${root} cannot be written (${code}), so this runs the last build.`)
    process.exit(0)
  }
  console.error(`Agora must be built first, but ${root} cannot be written (${code}).`)
  process.exit(1)
}

/** Waits for its turn. Resolves with the step at which an earlier process was killed, if one was. */
async function takeLock() {
  for (let isTold = false; ;) {
    try {
      writeLock('Starting', [process.pid], { flag: 'wx' })
      return undefined
    } catch (error) {
      if (error.code === 'EACCES' || error.code === 'EROFS') refuseToWrite(error)
      if (error.code !== 'EEXIST') throw error
    }
    const found = read(lock)
    if (found === undefined) continue
    const [step, ...workers] = found.split('\n')
    // A killed process may leave its npm running.
    if (workers.some((worker) => worker !== '' && worker === identify(worker.split(' ')[0]))) {
      if (!isTold) console.error(`Waiting for another process: ${step} ...`)
      isTold = true
      await sleep(200)
      continue
    }
    // It may just be written, or taken over by somebody else: the last one to write has it.
    await sleep(100)
    if (read(lock) !== found) continue
    writeLock(step, [process.pid])
    const own = read(lock)
    await sleep(100)
    if (read(lock) === own) return step
  }
}

async function run(what, command, args) {
  console.error(`${what} ...`)
  const startedAt = Date.now()
  writeLock(what, [process.pid])
  const child = spawn(command, args, {
    cwd: root,
    // npm would run compiled code from a folder in /tmp that another user may have created.
    env: { ...process.env, NODE_DISABLE_COMPILE_CACHE: '1' },
    stdio: ['ignore', 2, 2],
    shell: process.platform === 'win32',
  })
  const ended = new Promise((resolve) => {
    child.once('error', (error) => resolve({ error }))
    child.once('exit', (status) => resolve({ status }))
  })
  if (child.pid !== undefined) writeLock(what, [process.pid, child.pid])
  const { error, status } = await ended
  if (status !== 0) {
    console.error(`${what} failed: ${error?.message ?? `${command} ${args.join(' ')}`}`)
    process.exit(status ?? 1)
  }
  console.error(`${what}: done in ${((Date.now() - startedAt) / 1000).toFixed(1)} s`)
}

/** Otherwise a power cut within the next half minute could leave empty files that look complete. */
const sync = () => spawnSync('sync', ['-f', root])

const changedAt = (path) => (existsSync(path) ? statSync(path).mtimeMs : 0)

const pages = join(root, 'web')

/** The cluster page shows two pages of docs/. */
const isSource = (name, folder) =>
  /\.(ts|proto)$|^tsconfig|^generate-|^bundle|^notices|^(raft|sequencer)\.md$/.test(name) ||
  (folder.startsWith(pages) && /\.(tsx|css|html|svg)$/.test(name))

/** When the sources changed last. A deleted file changes its folder. */
function sourcesChangedAt(folder) {
  const times = readdirSync(folder, { withFileTypes: true }).map((entry) => {
    const path = join(folder, entry.name)
    if (!entry.isDirectory()) return isSource(entry.name, folder) ? changedAt(path) : 0
    if (/^\.|^node_modules$|^dist$/.test(entry.name)) return 0
    const inside = sourcesChangedAt(path)
    // A folder without sources is the user's, with a data directory or files to import.
    return inside === 0 ? 0 : Math.max(inside, changedAt(path))
  })
  return Math.max(0, ...times)
}

/** Deletes the output of deleted sources. The rest stays, because a cluster may be running from it. */
function removeStale(built, source) {
  for (const entry of readdirSync(built, { withFileTypes: true })) {
    const path = join(built, entry.name)
    const origin = join(source, entry.name.replace(/\.(js|js\.map|bundle\.cjs)$/, '.ts'))
    // Vite empties its own folder. bundle.mjs builds the program of the portals into the other.
    if (origin === pages || origin === join(root, 'partners')) continue
    if (entry.isDirectory()) removeStale(path, origin)
    else if (origin.endsWith('.ts') && !existsSync(origin)) rmSync(path)
  }
}

const modules = join(root, 'node_modules')
/** npm writes its list of packages last. */
const installed = join(modules, '.package-lock.json')
const built = join(root, 'dist', '.built')

/** Programs of the compiler. npm leaves them out in production, and without optional packages. */
const programs = join(modules, '@typescript')

const isInstalled = () =>
  changedAt(installed) >= changedAt(join(root, 'package-lock.json')) && existsSync(programs)
/** The programs contain the code of the packages, too. */
const isBuilt = () => changedAt(built) >= Math.max(sourcesChangedAt(root), changedAt(installed))

async function install(wasKilled) {
  // npm would take packages that are cut off for complete.
  if (existsSync(modules) && (wasKilled || !existsSync(installed))) {
    console.error('The last installation was not finished. All packages are installed again.')
    for (const name of readdirSync(modules)) rmSync(join(modules, name), { recursive: true })
  }
  // Installs the versions of the lockfile, like `npm ci`, but does not delete the others first: a
  // cluster may be running from them.
  const flags = ['--no-save', '--no-audit', '--no-fund', '--loglevel=error']
  // Whatever NODE_ENV or the user's configuration of npm says.
  const all = ['--include=dev', '--include=optional', '--include=peer']
  // The npm that runs this script passes its own flags on: `npm pack --dry-run`, `npm install -g`.
  const here = ['--no-dry-run', '--no-global', '--no-json']
  await run(installing, 'npm', ['install', ...flags, ...all, ...here])
  sync()
}

/** See ./agora. Nobody else may put compiled code there. */
function renewCompileCache() {
  const folder = join(root, 'dist', '.compiled')
  try {
    rmSync(folder, { recursive: true, force: true })
  } catch (error) {
    // Root has used it. It may grow.
    if (error.code !== 'EACCES') throw error
  }
  mkdirSync(folder, { recursive: true, mode: 0o700 })
}

async function build() {
  const startedAt = new Date()
  for (const mark of [built, join(root, 'dist', '.packed')]) rmSync(mark, { force: true })
  const compiler = [join(modules, 'typescript', 'bin', 'tsc'), '-p', 'tsconfig.build.json']
  // Reading and checking types would take most of the time. `npm run typecheck` does that.
  await run('Building', process.execPath, [...compiler, '--noCheck', '--noResolve'])
  await import('./bundle.mjs')
  removeStale(join(root, 'dist'), root)
  renewCompileCache()
  sync()
  writeFileSync(built, '')
  // What changes during the build is built the next time.
  utimesSync(built, startedAt, startedAt)
}

/**
 * npm runs `prepare` after installing the packages of this clone. For a git URL it then runs it again
 * in the name of the other project, and packs the clone without running `prepack`.
 */
function isForOtherProject() {
  // The process with the lock waits for this one.
  if (read(lock)?.startsWith(installing)) return false
  const { npm_config_local_prefix: project = root } = process.env
  return !existsSync(project) || realpathSync(project) !== realpathSync(root)
}

async function prepare() {
  const wasKilled = (await takeLock()) === installing
  process.once('exit', () => rmSync(lock, { force: true }))
  if (!isInstalled()) await install(wasKilled)
  await import('./generate-proto-types.mjs')
  if (mustBuild || !isBuilt()) await build()
  if (!isForPackage) return
  // A package differs from the build of a clone. So the next command in this clone builds again.
  utimesSync(built, 0, 0)
  await import('./package.mjs')
}

// An installed package is built already, and lacks what it would take to build it.
if (!existsSync(join(root, 'scripts', 'bundle.mjs'))) process.exit(0)
const isAfterInstall = process.argv.includes('--after-install')
const isForPackage = process.argv.includes('--package') || (isAfterInstall && isForOtherProject())
const mustBuild = process.argv.includes('--force') || isForPackage
if (isAfterInstall && !isForPackage) await import('./generate-proto-types.mjs')
else if (mustBuild || !isInstalled() || !isBuilt()) await prepare()
