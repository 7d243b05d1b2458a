/** What an operator has: hosts with certificates, two checkouts of Agora, and a hosts file. */
import { execFileSync } from 'node:child_process'
import { readFileSync, writeFileSync } from 'node:fs'
import { join } from 'node:path'
import { latestRelease } from '../../releases.ts'
import { commitWorkingTree } from '../package/folder.ts'
import { shell } from '../upgrade/release.ts'
import { Hosts, type Ran } from './hosts.ts'
import { lent, operator } from './image.ts'

export const home = '/var/lib/agora'

/** Where the guide of the latest release lets them be: only the operator can read them. */
export const tlsSettings = ['CA', 'CERT', 'KEY'].map(
  (name) => `TLS_${name}=/home/${operator}/tls/${name.toLowerCase()}.pem`,
)

export class Site {
  /** Three keep a majority while one is away. The fourth replaces one of them. */
  readonly hosts = new Hosts(4)
  /** The processes of each host that is in the file. */
  readonly layout = new Map([
    [0, 'customers-0 products-0 buyer-0 payment'],
    [1, 'customers-1 products-1 seller-0'],
    [2, 'customers-2 products-2 buyer-1'],
  ])
  settings = [...tlsSettings, 'SESSION_IDLE_SECONDS=86400', 'ARGON2_MEMORY_KIB=1024']
  /** The commit of the checkout `new`. */
  commit = ''

  path(name: string): string {
    return join(this.hosts.folder, name)
  }

  /** Boots the hosts of the layout. */
  async prepare(): Promise<void> {
    await this.hosts.prepare()
    const clone = 'git clone -q --shared --no-checkout . "$1" && git -C "$1" checkout -q "$2"'
    shell(clone, this.path('old'), latestRelease.commit)
    this.commit = commitWorkingTree(this.path('new')).slice(0, 12)
    this.#openssl(`req -x509 ${newKey} ca-key.pem -days 90 -subj /CN=authority -out ca.pem`)
    for (const host of this.layout.keys()) await this.boot(host)
  }

  /**
   * Builds a checkout on the first host, and copies it to the others, where deploy.sh then finds
   * it. That saves much time. A host that comes later still builds its own.
   */
  async build(checkout: 'old' | 'new'): Promise<void> {
    const [first, ...others] = [...this.layout.keys()].map((host) => this.hosts.addresses[host])
    await this.onAll(`[ -d ${home} ] || sudo install -d -o ${operator} -g ${operator} ${home}`)
    const { code, said } = await this.hosts.run([
      'bash',
      '-o',
      'pipefail',
      '-ec',
      `
      version=versions/$(git -C ${checkout} rev-parse --short=12 HEAD)
      git -C ${checkout} archive --prefix=$version/ HEAD | ssh ${first} tar -xC ${home}
      ssh ${first} PATH=${lent.node}/bin:/usr/bin node ${home}/$version/scripts/prepare.mjs
      for other in ${others.join(' ')}; do
        ssh ${first} tar -cC ${home} $version | ssh $other tar -xC ${home}
      done`,
    ])
    if (code !== 0) throw new Error(`The checkout "${checkout}" was not built:\n${said}`)
  }

  /** With a certificate for its own address. */
  async boot(host: number): Promise<void> {
    await this.hosts.boot(host)
    writeFileSync(this.path('names.cnf'), `subjectAltName=IP:${this.hosts.addresses[host]}\n`)
    this.#openssl(`req ${newKey} key.pem -subj /CN=agora -out request.pem`)
    const issuer = '-CA ca.pem -CAkey ca-key.pem -CAcreateserial'
    this.#openssl(`x509 -req -in request.pem ${issuer} -days 90 -extfile names.cnf -out cert.pem`)
    for (const name of ['ca.pem', 'cert.pem', 'key.pem']) {
      const put = `umask 077 && mkdir -p tls && cat >tls/${name}`
      await this.on(host, put, readFileSync(this.path(name), 'utf8'))
    }
  }

  /** Writes the hosts file with these settings, and runs a script of that checkout with it. */
  run(checkout: 'old' | 'new', words: string, settings = this.settings): Promise<Ran> {
    const lines = [...this.layout].flatMap(([host, names]) =>
      names.split(' ').map((name) => `${this.hosts.addresses[host]} ${name}`),
    )
    writeFileSync(this.path('hosts'), [...lines, ...settings, ''].join('\n'))
    const [script, ...rest] = words.split(' ')
    return this.hosts.run([`${checkout}/deploy/cloudlab/${script}`, 'hosts', ...rest])
  }

  /** What a command prints on a host. Rejects if it fails. */
  async on(host: number, command: string, input?: string): Promise<string> {
    const { code, said } = await this.hosts.on(host, command, input)
    if (code !== 0) throw new Error(`"${command}" has failed on host ${host}:\n${said}`)
    return said.trim()
  }

  /** The same for each host of the layout. */
  onAll(command: string): Promise<string[]> {
    return Promise.all([...this.layout.keys()].map((host) => this.on(host, command)))
  }

  #openssl(words: string): void {
    execFileSync('openssl', words.split(' '), { cwd: this.hosts.folder, stdio: 'pipe' })
  }
}

const newKey = '-newkey ec -pkeyopt ec_paramgen_curve:P-256 -nodes -keyout'
