/** Where ./agora takes its settings from, also from files that were saved on Windows. */
import { chmodSync, existsSync, writeFileSync } from 'node:fs'
import { describe, expect, it } from 'vitest'
import { paymentConfig } from '../../../payment-soap/config.ts'
import { secretFor } from '../../../platform/secrets/cluster-secret.ts'
import { loadConfig } from '../../../platform/config.ts'
import { emptyMachine } from './empty-machine.ts'
import { card, cart, password, startYenShop } from './yen-shop.ts'

const { path, agora, configure } = emptyMachine()

describe('settings', () => {
  const blog = 'postgres://blog@127.0.0.1:1/blog'

  it('come from the .env of Agora, not from that of another project', async () => {
    const { server } = await startYenShop()
    writeFileSync(
      path('here', '.env'),
      `DATABASE_URL=${blog}\nTLS_KEY=x\nLOG_LEVEL=verbose\nBUYER_SERVERS=127.0.0.1:1\nDATA_DIR=data\n`,
    )
    const missing = await agora('status')
    expect(missing.stderr).toContain(`no cluster in ${path('here', '.agora')}.`)
    const program = configure(`BUYER_SERVERS=${server}\nDATA_DIR=data\n`)
    const login = 'buyer login zoe --password-file ../password'
    expect(await agora(login, { program })).toMatchObject({ code: 0 })
    const own = await agora('status', { program })
    expect(own.stderr).toContain(`no cluster in ${path('agora', 'data')}.`)
  })

  it('with secrets are for their owner only, and doctor says so', async () => {
    const program = configure('CLUSTER_SECRET=a secret for this test only')
    const file = path('agora', '.env')
    for (const [mode, advice] of [
      [0o644, `chmod o= ${file}`],
      [0o640, `${file}\n`],
    ] as const) {
      chmodSync(file, mode)
      expect((await agora('doctor', { program })).stdout).toContain(advice)
    }
  })

  it('that are misread are named by up and doctor, and no currency is guessed', async () => {
    const program = configure(
      'CURENCY=EUR\nitems_max=5\nSESSIONS_MAX: 3\nCATEGORY_NAMES=1=C# Books,2=Toys\n',
    )
    const environment = {
      OTEL_EXPORTER_OTLP_TRACES_ENDPOINT: 'http://127.0.0.1:9/spans',
      OTEL_EXPORTER_OTLP_PROTOCOL: 'grpc',
    }
    const [up, doctor] = await Promise.all([
      agora('up', { program }),
      agora('doctor', { program, environment }),
    ])
    expect([up.code, doctor.code]).toEqual([2, 1])
    for (const said of [up.stderr, doctor.stdout]) {
      const lines = said.split(`${path('agora', '.env')}, line `).slice(1)
      expect(lines.map((text) => text[0])).toEqual(['1', '2', '3', '4'])
      expect(lines[0]).toContain('if you mean CURRENCY')
    }
    expect(doctor.stdout).toContain('OTEL_EXPORTER_OTLP_PROTOCOL is "grpc"')
    expect(existsSync(path('here', '.agora', 'products-0'))).toBe(false)
  })

  it.each([
    ['COMMISSION_PERCENT 12', 'line 1: this line is no assignment'],
    ['COMMISSION_PERCENT=12%', 'line 1: COMMISSION_PERCENT is "12%"'],
    ['SMTP_URL=smtp://127.0.0.1:1\nMAIL_FROM a@b.test', 'line 2: this line is no assignment'],
    ['SHOP_NAME=Caf\u00e9', 'line 1: this line is not text in UTF-8'],
  ])('such as %j stop each start, but not doctor, status and down', async (text, named) => {
    const program = configure(`${text}\nCLUSTER_SECRET=a secret for this test only`, 'latin1')
    for (const command of ['up', 'start-server-group payment', 'office']) {
      const refusal = { code: 2, stderr: expect.stringContaining(named) }
      expect(await agora(command, { program })).toMatchObject(refusal)
    }
    expect(existsSync(path('here', '.agora'))).toBe(false)
    const doctor = await agora('doctor', { program })
    expect(doctor).toMatchObject({ code: 1, stdout: expect.stringContaining(named) })
    expect(await agora('status', { program })).toMatchObject({
      stdout: expect.stringContaining('No process of this cluster answers'),
      stderr: expect.stringContaining(named),
    })
    expect(await agora('down', { program })).toMatchObject({ code: 0 })
  })

  it('with a mistake stop a restore before it opens the backup', async () => {
    const program = configure('DATA_DIR /srv/agora')
    for (const command of ['restore backup.gz', 'restore --key backup.key']) {
      const refusal = { code: 2, stderr: expect.stringContaining('write DATA_DIR=value') }
      expect(await agora(command, { program })).toMatchObject(refusal)
    }
  })

  it('that are refused are named with their line, and without their password', async () => {
    const program = configure('\nDATABASE_URL=postgres://agora:Ab3/xY9@host/agora')
    const { code, stdout, stderr } = await agora('doctor', { program })
    expect(code).toBe(2)
    expect(stderr).toContain(`${path('agora', '.env')}, line 2: DATABASE_URL is "***"`)
    expect(stdout + stderr).not.toMatch(/Ab3|xY9/)
  })

  it('may begin at the home, in a flag, a variable and the .env', async () => {
    const runs = await Promise.all([
      agora(`status --data-dir \${HOME}/x`),
      agora('status', { environment: { DATA_DIR: '$HOME/x' } }),
      agora('status', { program: configure('DATA_DIR=~/x') }),
    ])
    for (const { stderr } of runs) expect(stderr).toContain(`no cluster in ${path('home', 'x')}.`)
  })

  it('decide which key of the payment service is printed', async () => {
    const cluster = { CLUSTER_SECRET: 'a secret for this test only' }
    const { apiKey } = loadConfig(paymentConfig, cluster).payment
    const shared = { ...cluster, PAYMENT_API_KEY: 'a key for several clusters' }
    for (const [environment, key] of [
      [cluster, apiKey],
      [shared, shared.PAYMENT_API_KEY],
    ] as const) {
      const { code, stdout } = await agora('payment-key', { environment })
      expect({ code, stdout }).toEqual({ code: 0, stdout: `${key}\n` })
    }
  })

  it('with a part of the secret do not allow everything', async () => {
    const environment = { CLUSTER_SECRET: secretFor('sellers', 'a secret for this test only') }
    expect(await agora('secret seller', { environment })).toMatchObject({ code: 0 })
    for (const command of ['secret buyer', 'payment-key', 'members products']) {
      const { code, stderr } = await agora(command, { environment })
      expect({ code, stderr }).toEqual({
        code: 2,
        stderr: expect.stringMatching(/^The CLUSTER_SECRET here is only for sellers\..+\n$/),
      })
    }
  })

  it('for one replica do not start several', async () => {
    for (const command of ['up', 'start-server-group products']) {
      const environment = { DATABASE_URL: blog }
      const { code, stderr } = await agora(`${command} --data-dir data`, { environment })
      expect({ code, stderr }).toEqual({
        code: 2,
        stderr: expect.stringMatching(/^DATABASE_URL is set, .*unset DATABASE_URL/s),
      })
    }
    // The secret of the second cluster is there.
    expect(existsSync(path('here', 'data', 'cluster.json'))).toBe(false)
    expect(existsSync(path('here', 'data', 'products-0'))).toBe(false)
  })
})

describe('files from Windows', () => {
  const marked = (text: string): string => `\ufeff${text.replaceAll('\n', '\r\n')}`
  it.each(['utf8', 'utf16le'] as const)('are read in %s', async (encoding) => {
    const { server, asked } = await startYenShop()
    const save = (name: string, text: string): void =>
      writeFileSync(path('here', name), marked(text), encoding)
    save('password', `${password}\nmore\n`)
    save('card.json', `${JSON.stringify(card, undefined, 2)}\n`)
    const program = configure(marked(`BUYER_SERVERS=${server}\n`), encoding)
    const script =
      'login zoe --password-file password\nsearch Schühe --json\nbuy --card-file card.json\n'
    const input = Buffer.from(marked(script), encoding)
    const { code, stderr } = await agora('buyer', { program, input })
    expect({ code, stderr }).toEqual({
      code: 6,
      stderr: expect.stringMatching(/^Buying 1 unit for 8990 JPY\.\nPAYMENT_DECLINED/),
    })
    expect(asked).toEqual([
      `POST /v1/sessions ${JSON.stringify({ username: 'zoe', password, stayLoggedIn: false })}`,
      `GET /v1/items?limit=20&keyword=${encodeURIComponent('Schühe')}`,
      'GET /v1/marketplace',
      'GET /v1/cart',
      `POST /v1/purchases ${JSON.stringify({ card, cartVersion: cart.version })}`,
    ])
  })

  it('are refused in another encoding, before a password is stored that nobody can type', async () => {
    writeFileSync(path('password'), password, 'latin1')
    const login = 'buyer --server 127.0.0.1:1 create-account zoe --password-file ../password'
    const { code, stderr } = await agora(login)
    expect({ code, stderr }).toEqual({
      code: 2,
      stderr: '../password is not text in UTF-8 or UTF-16. Save it as UTF-8.\n',
    })
  })
})
