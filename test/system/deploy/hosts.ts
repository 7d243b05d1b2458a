/**
 * Hosts that boot with systemd and are reached by ssh. Each is a container on an overlay of one
 * image. They and the operator are in network namespaces with no route out.
 */
import { type ChildProcess, execFileSync, spawn } from 'node:child_process'
import { once } from 'node:events'
import { mkdirSync, mkdtempSync, readFileSync, realpathSync, rmSync, writeFileSync } from 'node:fs'
import { basename, join } from 'node:path'
import { createNamespaces, type Namespaces } from '../../../lab/bench/namespaces.ts'
import { packageRoot } from '../../../platform/assets.ts'
import { sendSignal } from '../../../platform/postgres/processes.ts'
import { seldom, until } from '../../../platform/until.ts'
import { folderOnDisk } from '../../runner/scratch.ts'
import { lent, makeImage, operator } from './image.ts'

export type Ran = { readonly code: number | null; readonly said: string }

/** Sets `$cgroups` to the folders in which systemd keeps the processes of the host `$name`. */
const cgroups = `cgroups=$(for top in /sys/fs/cgroup{,/systemd,/unified}; do
  [ ! -e $top/cgroup.procs ] || echo $top/$name; done)`

/** Runs in a mount namespace of its own. With exit code 133, the host asks for a reboot. */
const power = `${cgroups}
mkdir -p "$disk/upper" "$disk/work" "$disk/root"
layers="lowerdir=$image,upperdir=$disk/upper,workdir=$disk/work"
mount -t overlay overlay -o "$layers" "$disk/root" || exit
while true; do
  (
    for cgroup in $cgroups; do
      mkdir -p $cgroup/host && echo $BASHPID >$cgroup/host/cgroup.procs
    done
    exec systemd-nspawn -b -D "$disk/root" -M $name --register=no --keep-unit --resolv-conf=off \\
      --link-journal=no --timezone=off --console=passive \\
      --network-namespace-path=/run/netns/$name \\
      --bind-ro="$node:${lent.node}/bin/node" --bind-ro="$packages:${lent.packages}"
  )
  code=$?
  find $cgroups -depth -type d -delete
  [ $code = 133 ] || exit $code
done`

export class Hosts {
  readonly folder = mkdtempSync(join(folderOnDisk(), 'agora-ssh-'))
  readonly addresses: readonly string[]
  readonly operatorAddress: string
  readonly #namespaces: Namespaces
  readonly #running = new Map<number, ChildProcess>()

  constructor(count: number) {
    this.#namespaces = createNamespaces(basename(this.folder), count + 1)
    this.addresses = this.#namespaces.addresses.slice(0, count)
    this.operatorAddress = this.#namespaces.addresses[count] ?? ''
  }

  /** Makes the image, and an ssh that has the operator's key. */
  async prepare(): Promise<void> {
    const at = (name: string): string => join(this.folder, name)
    execFileSync('ssh-keygen', ['-q', '-t', 'ed25519', '-N', '', '-f', at('key')])
    await makeImage(at('image'), readFileSync(at('key.pub'), 'utf8'))
    const config = [`User ${operator}`, `IdentityFile ${at('key')}`, 'BatchMode yes']
    const quiet = [`UserKnownHostsFile ${at('known')}`, 'StrictHostKeyChecking accept-new']
    // The default key exchange would take most of the processor time of a deploy.
    const cheap = ['KexAlgorithms curve25519-sha256', 'LogLevel ERROR', 'ConnectTimeout 10']
    writeFileSync(at('ssh.conf'), [...config, ...quiet, ...cheap, ''].join('\n'))
    const ssh = execFileSync('sh', ['-c', 'command -v ssh'], { encoding: 'utf8' }).trim()
    mkdirSync(at('bin'))
    const script = `#!/bin/sh\nexec ${ssh} -F '${at('ssh.conf')}' "$@"\n`
    writeFileSync(at('bin/ssh'), script, { mode: 0o755 })
  }

  /** Resolves when the operator can log in. */
  async boot(host: number): Promise<void> {
    const env = {
      PATH: process.env.PATH,
      name: this.#nameOf(host),
      image: join(this.folder, 'image'),
      disk: join(this.folder, `disk-${host}`),
      node: process.execPath,
      packages: realpathSync(join(packageRoot, 'node_modules')),
    }
    const child = spawn('unshare', ['--mount', 'bash', '-c', power], { env, stdio: 'pipe' })
    this.#running.set(host, child)
    const ended = ran(child).then(({ code, said }) => {
      throw new Error(`Host ${host} has ended with code ${code}: ${said}`)
    })
    const answers = async (): Promise<boolean> =>
      child.exitCode !== null || (await this.#bootIdOf(host)) !== undefined
    await Promise.race([ended, until(answers, `host ${host} boots`, seldom)])
  }

  async reboot(host: number): Promise<void> {
    const before = await this.#bootIdOf(host)
    await this.on(host, 'sudo systemctl reboot')
    const isBack = async (): Promise<boolean> => ((await this.#bootIdOf(host)) ?? before) !== before
    await until(isBack, `host ${host} boots again`, seldom)
  }

  /** It dies at once, and its address answers nothing from now on. */
  async kill(host: number): Promise<void> {
    const { bridge, ports } = this.#namespaces
    execFileSync('ip', ['-n', bridge, 'link', 'set', ports[host] ?? '', 'down'])
    await this.#switchOff(host)
  }

  /** As kill(), and its disk is gone, too. */
  async destroy(host: number): Promise<void> {
    await this.kill(host)
    rmSync(join(this.folder, `disk-${host}`), { recursive: true })
  }

  /** Starts a program at the operator's place, or else in the network of a host. */
  spawn(words: readonly string[], host = this.addresses.length): ChildProcess {
    const quoted = words.map((word) => `'${word.replaceAll("'", `'\\''`)}'`).join(' ')
    const inside = this.#namespaces.inside(host, `exec ${quoted}`)
    const PATH = `${join(this.folder, 'bin')}:${process.env.PATH}`
    const env = { PATH, HOME: this.folder, AGORA_NODE: lent.node }
    return spawn(inside.command, inside.arguments, { cwd: this.folder, env })
  }

  run(words: readonly string[], input = ''): Promise<Ran> {
    const child = this.spawn(words)
    child.stdin?.on('error', () => {}).end(input)
    return ran(child)
  }

  /** Runs a command of the shell there, as the operator. */
  on(host: number, command: string, input?: string): Promise<Ran> {
    return this.run(['ssh', this.addresses[host] ?? '', command], input)
  }

  async remove(): Promise<void> {
    await Promise.all([...this.#running.keys()].map((host) => this.#switchOff(host)))
    this.#namespaces.remove()
    rmSync(this.folder, { recursive: true, force: true })
  }

  async #switchOff(host: number): Promise<void> {
    const child = this.#running.get(host)
    this.#running.delete(host)
    if (child === undefined || child.exitCode !== null) return
    const ended = once(child, 'exit')
    // One of them is its systemd, which takes all others with it.
    for (const pid of this.#namespaces.pids(host)) sendSignal(pid, 'SIGKILL')
    await ended
  }

  async #bootIdOf(host: number): Promise<string | undefined> {
    const { code, said } = await this.on(host, 'cat /proc/sys/kernel/random/boot_id')
    return code === 0 ? said : undefined
  }

  /** That of its namespace. */
  #nameOf(host: number): string {
    return `${basename(this.folder)}-${host}`
  }
}

export async function ran(child: ChildProcess): Promise<Ran> {
  let said = ''
  for (const output of [child.stdout, child.stderr]) {
    output?.setEncoding('utf8').on('data', (text: string) => {
      said += text
    })
  }
  const [code] = await once(child, 'close')
  return { code, said }
}
