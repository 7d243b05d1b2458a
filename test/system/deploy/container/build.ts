/** Carries out the Dockerfile without Docker, on the root file system of the test hosts. */
import { execFileSync, spawn, type ChildProcess } from 'node:child_process'
import { cpSync, existsSync, mkdirSync, realpathSync, writeFileSync } from 'node:fs'
import { dirname, join } from 'node:path'
import { assetPath, packageRoot } from '../../../../platform/assets.ts'
import { ran } from '../hosts.ts'
import { lent, makeImage } from '../image.ts'
import { type Instruction, inContext, readDockerfile } from './files.ts'

/** The file system, and what the Dockerfile has set. */
export type Image = {
  readonly root: string
  readonly environment: Record<string, string>
  user: string
  workdir: string
  healthCheck: string
  command: readonly string[]
}

/** There is no way to a registry, so `npm install` copies the packages of this clone. */
const npm = `#!/bin/sh
[ "$1" = install ] || exec node /opt/npm/bin/npm-cli.js "$@" --offline
tar -C ${dirname(lent.packages)} --exclude=node_modules/.cache -c node_modules | tar -x &&
  touch node_modules/.package-lock.json
`

/** systemd-nspawn leaves folders in /run and cgroups below its own, so it gets private ones. */
const nspawn = `mkdir -p /run/systemd/nspawn && mount -t tmpfs tmpfs /run/systemd/nspawn || exit
cgroups=$(for top in /sys/fs/cgroup{,/systemd,/unified}; do
  [ ! -e $top/cgroup.procs ] || echo $top/agora-container-$$; done)
(
  for cgroup in $cgroups; do mkdir $cgroup && echo $BASHPID >$cgroup/cgroup.procs; done
  exec systemd-nspawn "$@"
)
code=$?
find $cgroups -depth -type d -delete
exit $code`

/** Runs `words` in the image, as its user and below an init. */
export function spawnIn(
  { root, user, workdir, environment }: Image,
  flags: readonly string[],
  words: readonly string[],
): ChildProcess {
  const all = [
    ...['--quiet', '--register=no', '--keep-unit', '--resolv-conf=off', '--link-journal=no'],
    ...['--timezone=off', '--console=pipe', '--as-pid2', `--directory=${root}`],
    ...[`--machine=agora-${process.pid}`, `--user=${user}`, `--chdir=${workdir}`],
    `--bind-ro=${process.execPath}:/usr/local/bin/node`,
    ...Object.entries(environment).map(([name, value]) => `--setenv=${name}=${value}`),
  ]
  const argv = ['--mount', 'bash', '-c', nspawn, 'bash', ...all, ...flags, '--', ...words]
  const env = { PATH: process.env.PATH }
  return spawn('unshare', argv, { env, stdio: ['ignore', 'pipe', 'pipe'] })
}

/** Fills the new folder `root`. */
export async function buildImage(root: string): Promise<Image> {
  const defaults = { user: 'root', workdir: '/', healthCheck: '', command: [] }
  const image: Image = { root, environment: {}, ...defaults }
  for (const instruction of readDockerfile()) await carryOut(instruction, image)
  return image
}

async function carryOut({ name, rest }: Instruction, image: Image): Promise<void> {
  const match = (pattern: RegExp): string[] => {
    const found = pattern.exec(rest)
    if (found === null) throw new Error(`${name} ${rest} is not understood.`)
    return found.slice(1)
  }
  switch (name) {
    case 'FROM':
      match(/^node:\d+-[a-z]+-slim$/)
      return await makeBase(image.root)
    case 'RUN':
      return await run(image, rest)
    case 'COPY':
      return copyContext(image, String(match(/^--chown=(\S+) \. \.$/)))
    case 'USER':
      image.user = rest
      return
    case 'WORKDIR':
      image.workdir = rest
      return
    case 'ENV': {
      const [variable = '', value = ''] = match(/^(\w+)=(\S+)$/)
      image.environment[variable] = value
      return
    }
    case 'VOLUME':
      // Only compose.yaml decides what is mounted.
      return
    case 'HEALTHCHECK':
      image.healthCheck = String(match(/^(?:--\S+ )*CMD (.*)$/))
      return
    case 'CMD':
      image.command = JSON.parse(rest)
      return
    default:
      throw new Error(`${name} is not understood.`)
  }
}

/** Like Node's image, it is a Debian with node, npm and the user node. */
async function makeBase(root: string): Promise<void> {
  await makeImage(root, '')
  execFileSync('chroot', [root, 'useradd', '--create-home', 'node'])
  writeFileSync(join(root, 'usr/local/bin/npm'), npm, { mode: 0o755 })
}

async function run(image: Image, line: string): Promise<void> {
  const npmCli = execFileSync('sh', ['-c', 'command -v npm'], { encoding: 'utf8' }).trim()
  const flags = [
    '--private-network',
    `--bind-ro=${dirname(dirname(realpathSync(npmCli)))}:/opt/npm`,
    `--bind-ro=${realpathSync(assetPath('node_modules'))}:${lent.packages}`,
  ]
  const { code, said } = await ran(spawnIn(image, flags, ['sh', '-c', line]))
  if (code !== 0) throw new Error(`RUN ${line} has failed: ${said}`)
}

function copyContext({ root, workdir }: Image, owner: string): void {
  const words = ['ls-files', '-z', '--cached', '--others', '--exclude-standard']
  const files = execFileSync('git', words, { cwd: packageRoot, encoding: 'utf8' }).split('\0')
  mkdirSync(join(root, workdir), { recursive: true })
  for (const file of inContext(files.filter((one) => one !== '' && existsSync(assetPath(one))))) {
    cpSync(assetPath(file), join(root, workdir, file))
  }
  // The folder itself keeps its owner.
  const script = `find ${workdir} -mindepth 1 -exec chown ${owner} {} +`
  execFileSync('chroot', [root, 'sh', '-c', script])
}
