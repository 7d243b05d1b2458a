/** ./agora as people's machines call it: in any folder, without a cluster, without a home. */
import { readdirSync, readFileSync, writeFileSync } from 'node:fs'
import { describe, expect, it } from 'vitest'
import { findServers } from '../../../operations/cluster/servers.ts'
import { makeCertificates } from '../../certificates.ts'
import { needs, program } from '../../../platform/testing/needs.ts'
import { emptyMachine } from './empty-machine.ts'
import { startYenShop } from './yen-shop.ts'

const { path, agora, shell } = emptyMachine()

describe('a client', () => {
  it('needs only the address of a server, and leaves nothing behind', async () => {
    const { server, asked } = await startYenShop()
    const buyer = `buyer --server http://${server}`
    expect(await agora(`${buyer} login zoe --password-file ../password`)).toMatchObject({ code: 0 })
    const found = await agora(`buyer --server ${server} search --min-price 500 --limit 1`)
    expect(found.stdout).toContain('8990 JPY')
    expect(asked.at(-1)).toBe('GET /v1/items?minPrice=500&limit=1')
    // The server has said at the login that its currency has no decimals.
    const wrong = await agora(`${buyer} search --min-price 5.00`)
    expect(wrong).toMatchObject({ code: 2, stderr: expect.stringContaining('amount of JPY') })
    const another = '--server 127.0.0.1:1 --profile new'
    const others = await agora(`buyer --server ${server} ${another} whoami`)
    expect(others).toMatchObject({ code: 3 })
    expect(others.stderr).toContain(`./agora buyer --server ${server},127.0.0.1:1 login NAME`)
    const environment = { BUYER_SERVERS: server }
    expect(await agora('buyer whoami', { environment })).toMatchObject({ code: 0 })
    expect(readdirSync(path('here'))).toEqual([])
  })

  it('trusts an authority of its own, without a key', needs(program('openssl')), async () => {
    const { caPath, certPath, keyPath } = makeCertificates(path('tls'))
    const pair = { cert: readFileSync(certPath), key: readFileSync(keyPath) }
    const { server } = await startYenShop(pair)
    // As Notepad saves it.
    const ca = `\ufeff${readFileSync(caPath, 'utf8').replaceAll('\n', '\r\n')}`
    writeFileSync(caPath, ca, 'utf16le')
    const login = 'login zoe --password-file ../password'
    const [byFlag, byVariable] = await Promise.all([
      agora(`buyer --server https://${server} --ca ../tls/ca.pem ${login}`),
      agora(`buyer --server ${server} ${login}`, { environment: { TLS_CA: caPath } }),
    ])
    expect([byFlag, byVariable]).toMatchObject([{ code: 0 }, { code: 0 }])
  })

  it('refuses what is not the address of a server', async () => {
    const advice = 'http://host:port'
    const refused = await agora('buyer --server ftp://shop search')
    expect(refused).toMatchObject({ code: 2, stderr: expect.stringContaining(advice) })
    for (const server of ['http://shop/v1/items', 'http://', ',']) {
      expect(() => findServers('buyer', { server })).toThrow(advice)
    }
  })

  it('works without a home that can be written', async () => {
    const { server } = await startYenShop()
    const environment = { HOME: '/dev/null' }
    const login = 'login zoe --password-file ../password'
    const input = `${login}\nwhoami\n`
    const prompt = await agora(`buyer --server ${server}`, { environment, input })
    expect(prompt).toMatchObject({ code: 0, stdout: expect.stringMatching(/username {2}zoe/) })
    expect(prompt.stderr).toMatch(/^The session ends with this prompt: .*XDG_STATE_HOME\.\n$/)
    for (const [command, code] of [
      [login, 0],
      ['whoami', 3],
    ] as const) {
      const run = await agora(`buyer --server ${server} ${command}`, { environment })
      expect(run).toMatchObject({ code, stderr: expect.stringContaining('Log in at the prompt') })
    }
  })
})

describe('a folder without a cluster', () => {
  it('stays as it is, and the user is told how to go on', async () => {
    const commands = [
      ...['buyer', 'seller items', 'seed', 'start-clients buyer', 'status', 'logs payment'],
      ...['members products', 'kill payment', 'restart payment', 'wipe products-0'],
      'payment-key',
    ]
    for (const command of commands) {
      const { code, stdout, stderr } = await agora(command)
      expect({ command, stdout }).toEqual({ command, stdout: '' })
      expect(stderr).toMatch(/^There is no cluster in \/.*--server http:\/\/HOST:PORT\n$/s)
      expect(code).toBe(command === 'status' ? 15 : 2)
    }
    expect((await agora('down')).code).toBe(0)
    expect((await agora('doctor')).stdout).toContain('Node')
    expect(readdirSync(path('here'))).toEqual([])
  })

  it('may have been deleted', needs(program('bash')), async () => {
    const { code, stderr } = await shell('rmdir ../here; agora status')
    expect({ code, stderr }).toEqual({ code: 15, stderr: expect.stringContaining('was deleted') })
  })
})

it('start-clients says what to type when tmux is missing', async () => {
  const environment = { PATH: path('here') }
  const { code, stderr } = await agora('start-clients buyer -n 2 --server shop:5020', {
    environment,
  })
  expect(code).toBe(1)
  const flags = (profile: string): string => `--profile ${profile} --server shop:5020`
  expect(stderr).toContain(`./agora buyer ${flags('buyer-1')}\n  ./agora buyer ${flags('buyer-2')}`)
})
