/** The root file system of the test hosts: this machine's distribution, with systemd and ssh. */
import { execFile, spawnSync } from 'node:child_process'
import { createHash } from 'node:crypto'
import { existsSync, mkdirSync, readFileSync, renameSync, writeFileSync } from 'node:fs'
import { dirname, join } from 'node:path'
import { promisify } from 'node:util'
import { packageRoot } from '../../../platform/assets.ts'
import { type Lack, need } from '../../../platform/testing/needs.ts'

const run = promisify(execFile)

const packages =
  'systemd,systemd-sysv,dbus,libpam-systemd,openssh-server,sudo,iproute2,procps,curl,' +
  'libatomic1,xz-utils,ca-certificates,git,caddy'

const programs = {
  mmdebstrap: 'mmdebstrap',
  'systemd-nspawn': 'systemd-container',
  ip: 'iproute2',
  ssh: 'openssh-client',
  openssl: 'openssl',
  git: 'git',
}

/** Who logs in to the hosts, with sudo. */
export const operator = 'ann'
/** Where the hosts find Node.js and the packages of this clone. */
export const lent = { node: '/opt/node', packages: '/opt/lent/node_modules' } as const

/** What is missing to make hosts on this machine. */
export function missingForImage(): Lack {
  const missing = Object.entries(programs).filter(([name]) => spawnSync(name, ['--help']).error)
  const [names, from] = [missing.map(([name]) => name), missing.map(([, one]) => one)]
  return need(`${names.join(', ')} (apt-get install ${from.join(' ')})`, missing.length === 0)
}

/** The hosts have no way to a registry, so this stands in for `npm install`. */
const npm = `#!/bin/sh
mkdir node_modules && ln -s ${lent.packages}/* node_modules/ &&
  touch node_modules/.package-lock.json
`

/** Fills the new folder `root`. `publicKey` lets the operator in. */
export async function makeImage(root: string, publicKey: string): Promise<void> {
  mkdirSync(root)
  await run('tar', ['-xpf', await archive(dirname(root)), '-C', root])
  const put = (path: string, text: string, mode: number): void => {
    mkdirSync(dirname(join(root, path)), { recursive: true })
    writeFileSync(join(root, path), text, { mode })
  }
  put(`${lent.node}/bin/npm`, npm, 0o755)
  put(`/etc/sudoers.d/${operator}`, `${operator} ALL=(ALL) NOPASSWD: ALL\n`, 0o440)
  // Otherwise sudo would ask for the name of this machine, and no name server answers.
  put('/etc/hostname', 'host\n', 0o644)
  put('/etc/hosts', '127.0.0.1 localhost host\n', 0o644)
  const own = `/home/${operator}`
  put(`${own}/.ssh/authorized_keys`, publicKey, 0o600)
  // As on Ubuntu, nobody else may enter the home folder.
  const script = `useradd -s /bin/bash -p '*' ${operator} && chown -R ${operator}: ${own} &&
    chmod 750 ${own}`
  await run('chroot', [root, 'sh', '-c', script])
}

/** It is made once, from the package sources of this machine, and kept among our packages. */
async function archive(scratch: string): Promise<string> {
  const suite = /^VERSION_CODENAME=(\w+)/m.exec(readFileSync('/etc/os-release', 'utf8'))?.[1] ?? ''
  const hash = createHash('sha256').update(packages).digest('hex').slice(0, 16)
  const path = join(packageRoot, 'node_modules/.cache/agora-hosts', `${suite}-${hash}.tar`)
  if (existsSync(path)) return path
  const sources = ['sources.list', 'sources.list.d/debian.sources', 'sources.list.d/ubuntu.sources']
    .map((name) => join('/etc/apt', name))
    .filter((one) => existsSync(one) && /^(deb|Types:) /m.test(readFileSync(one, 'utf8')))
  // They may name a proxy.
  const options = join(scratch, 'apt.conf')
  const { stdout } = await run('apt-config', ['dump', 'Acquire'])
  writeFileSync(
    options,
    stdout.replace(/^Acquire::(IndexTargets|Compression|Changelogs).*\n/gm, ''),
  )
  mkdirSync(dirname(path), { recursive: true })
  const draft = `${path}.${process.pid}.tar`
  const flags = ['--variant=apt', `--include=${packages}`, `--aptopt=${options}`]
  await run('mmdebstrap', [...flags, suite, draft, ...sources], {
    env: { ...process.env, TMPDIR: scratch },
  })
  renameSync(draft, path)
  return path
}
