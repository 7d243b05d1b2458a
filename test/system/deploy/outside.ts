/** The world around a test host: a bucket, a mail server, Stripe, and people who know its host names. */
import type { ChildProcess } from 'node:child_process'
import { once } from 'node:events'
import { writeFileSync } from 'node:fs'
import { connect, createServer, type Server, type Socket } from 'node:net'
import { join } from 'node:path'
import { pipeline } from 'node:stream'
import { type Mailbox, openMailbox } from '../../../integrations/mail/testing/mail-server.ts'
import { assetPath } from '../../../platform/assets.ts'
import { type Seaweed, startSeaweed } from '../../../platform/s3/seaweed.ts'
import { firstPort } from '../../../platform/testing/ports.ts'
import { type StandIn, startStandIn } from '../../stripe/stand-in.ts'
import { type Hosts, ran } from './hosts.ts'
import type { Listening } from './relay.ts'
import type { Errand } from './shopping.ts'

const ports = { bucket: 8333, mail: 2525, stripe: 4242 }
const programAt = (name: string) => [process.execPath, assetPath(`dist/test/system/deploy/${name}`)]

export class Outside {
  mailbox!: Mailbox
  seaweed!: Seaweed
  stripe!: StandIn
  readonly #hosts: Hosts
  readonly #relays: Server[] = []
  /** Set while the uploads of backups stall. */
  #onStall: (() => void) | undefined

  constructor(hosts: Hosts) {
    this.#hosts = hosts
  }

  get smtpUrl(): string {
    return `smtp://${this.#hosts.operatorAddress}:${ports.mail}`
  }

  /** All that the operator knows of the bucket. */
  get bucket() {
    const { PICTURES_S3_URL, PICTURES_S3_ACCESS_KEY, PICTURES_S3_SECRET_KEY } =
      this.seaweed.settings
    const { pathname } = new URL(PICTURES_S3_URL)
    return {
      BACKUP_S3_URL: `http://${this.#hosts.operatorAddress}:${ports.bucket}${pathname}`,
      BACKUP_S3_ACCESS_KEY: PICTURES_S3_ACCESS_KEY,
      BACKUP_S3_SECRET_KEY: PICTURES_S3_SECRET_KEY,
    }
  }

  async start(): Promise<void> {
    this.mailbox = await openMailbox()
    this.stripe = await startStandIn()
    this.seaweed = await startSeaweed(join(this.#hosts.folder, 'bucket'), firstPort + 900)
    await this.#relay(ports.mail, this.mailbox.url)
    await this.#relay(ports.bucket, this.seaweed.settings.PICTURES_S3_URL)
  }

  /** Resolves with its URL on that host. Without TLS, Agora sends a key only to loopback. */
  async offerStripeTo(host: number): Promise<string> {
    await this.#relay(ports.stripe, this.stripe.url, host)
    return `http://127.0.0.1:${ports.stripe}`
  }

  /** From now on, the upload of a backup begins but never ends. Changes still get through. */
  stallBackups(): { hasStalled(): boolean; end(): void } {
    let hasStalled = false
    this.#onStall = () => {
      hasStalled = true
    }
    const end = (): void => {
      this.#onStall = undefined
    }
    return { hasStalled: () => hasStalled, end }
  }

  /** From now on, the host names lead there, and people trust this certificate. */
  leadTo(host: number, authority: string): void {
    const { folder, addresses } = this.#hosts
    writeFileSync(join(folder, 'names'), `${addresses[host]} shop.example desk.example\n`)
    writeFileSync(join(folder, 'authority.pem'), authority)
  }

  spawn(errand: Errand, argument: string): ChildProcess {
    return this.#withNames([...programAt('shopping.js'), 'authority.pem', errand, argument])
  }

  /** What it prints. Rejects if it fails. */
  run(errand: Errand, argument: string): Promise<string> {
    return outputOf(this.spawn(errand, argument), errand)
  }

  /** The headers and the body. */
  curl(url: string): Promise<string> {
    return outputOf(this.#withNames(['curl', '-isS', '--cacert', 'authority.pem', url]), url)
  }

  async stop(): Promise<void> {
    for (const relay of this.#relays) relay.close()
    await this.mailbox?.close()
    await this.stripe?.close()
    await this.seaweed?.stop()
  }

  /** `ip netns exec` gives each program its own mounts, so no other sees these names. */
  #withNames(words: readonly string[]): ChildProcess {
    const script = 'mount --bind names /etc/hosts && exec "$@"'
    return this.#hosts.spawn(['sh', '-c', script, 'sh', ...words])
  }

  async #relay(port: number, url: string, host?: number): Promise<void> {
    const path = join(this.#hosts.folder, `${port}.sock`)
    const relay = createServer((near) => this.#pass(near, Number(new URL(url).port)))
    this.#relays.push(relay)
    await once(relay.listen(path), 'listening')
    const { stdout } = this.#hosts.spawn([...programAt('relay.js'), String(port), path], host)
    const [said] = await once(stdout as NodeJS.EventEmitter, 'data')
    if (String(said) !== ('listening' satisfies Listening)) throw new Error(`The relay: ${said}`)
  }

  #pass(near: Socket, port: number): void {
    const far = connect(port, '127.0.0.1')
    let isStalled = false
    near.on('data', (bytes: Buffer) => {
      if (isStalled) return
      isStalled =
        this.#onStall !== undefined && /^PUT \S+\/agora-\S+\.age/.test(bytes.toString('latin1'))
      if (!isStalled) return void far.write(bytes)
      far.write(bytes.subarray(0, -1))
      this.#onStall?.()
    })
    near.on('close', () => far.destroy())
    pipeline(far, near, () => {})
  }
}

async function outputOf(child: ChildProcess, what: string): Promise<string> {
  const { code, said } = await ran(child)
  if (code !== 0) throw new Error(`${what} has failed:\n${said}`)
  return said.trim()
}
