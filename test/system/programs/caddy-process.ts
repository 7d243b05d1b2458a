/** Runs the Caddyfile of `./agora init` in the `caddy` of PATH, on loopback. */
import { spawn } from 'node:child_process'
import { once } from 'node:events'
import { existsSync, readFileSync, writeFileSync } from 'node:fs'
import { Agent } from 'node:https'
import { join } from 'node:path'
import axios, { type AxiosInstance } from 'axios'
import { caddyfileText, resendsBodies, type Site } from '../../../operations/init/caddyfile.ts'
import { until } from '../../../platform/until.ts'

export type Caddy = {
  /** The certificate of its authority. */
  readonly ca: Buffer
  /** For the shop. Unlike Agora's clients, it repeats nothing and sends no idempotency key. */
  readonly plain: AxiosInstance
  stop(): Promise<void>
}

/** Keeps Caddy from public authorities, from port 80, and from this machine's trust store. */
const machinesOwn = `{
	admin off
	local_certs
	skip_install_trust
	auto_https disable_redirects
	default_bind 127.0.0.1
}
import agora.caddy
`

export async function startCaddy(folder: string, shop: Site, desk: Site): Promise<Caddy> {
  const proxy = { shop, desk, isLocalAuthority: true, resendsBodies: resendsBodies() }
  writeFileSync(join(folder, 'agora.caddy'), caddyfileText(proxy))
  writeFileSync(join(folder, 'Caddyfile'), machinesOwn)
  const env = { PATH: process.env.PATH, HOME: folder, XDG_DATA_HOME: folder }
  const caddy = spawn('caddy', ['run'], { cwd: folder, env, stdio: ['ignore', 'ignore', 'pipe'] })
  let said = ''
  caddy.stderr.on('data', (text) => {
    said += text
  })
  const stop = async (): Promise<void> => {
    if (caddy.kill('SIGKILL')) await once(caddy, 'exit')
  }
  const root = join(folder, 'caddy/pki/authorities/local/root.crt')
  try {
    await until(() => {
      if (caddy.exitCode !== null) throw new Error(`Caddy has ended:\n${said}`)
      return existsSync(root) && said.includes('serving initial configuration')
    }, 'Caddy runs')
    const ca = readFileSync(root)
    const baseURL = `https://${shop.hosts[0]}`
    const plain = axios.create({ baseURL, proxy: false, httpsAgent: new Agent({ ca }) })
    await until(() => plain.get('/livez').then(Boolean, () => false), 'Caddy answers')
    return { ca, plain, stop }
  } catch (error) {
    await stop()
    throw error
  }
}
