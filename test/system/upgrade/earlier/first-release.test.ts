/** From 0.1.0 to this version, as docs/operating/upgrade.md says it: stop, start, and a step for clients. */
import { execFileSync } from 'node:child_process'
import { mkdtempSync, readFileSync, rmSync, symlinkSync, writeFileSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { promisify } from 'node:util'
import { type ChannelCredentials, Client, credentials, status } from '@grpc/grpc-js'
import { afterAll, beforeAll, describe, expect, it } from 'vitest'
import { productsDefinition } from '../../../../db-products/api.ts'
import type { PaymentClient } from '../../../../payment-soap/client.ts'
import { assetPath, packageRoot } from '../../../../platform/assets.ts'
import {
  startCluster,
  type TestCluster,
} from '../../../../lab/torture/cluster/temporary-cluster.ts'
import { goodCard, password, usd } from '../../../../operations/demo/people.ts'
import { needs } from '../../../../platform/testing/needs.ts'
import { eventually } from '../../../../platform/until.ts'
import { releases } from '../../../releases.ts'
import { expectOneEffect, type Keyed, useEveryKey } from '../older/keys.ts'
import { buildRelease, environmentFor, history, type Release } from '../release.ts'

const firstRelease = releases['0.1.0']
const flags = ['--customers', '1', '--products', '1', '--sellers', '1', '--buyers', '1']

let release: Release
let cluster: TestCluster
/** The user's own. It has `installed`, a link to the version that `up` runs. */
let folder: string
let oldPaymentUrl: string
let keyed: Keyed

const pids = () => cluster.processes().map(({ pid }) => pid)

/** The payment client of that release. */
async function withOldClient<T>(options: object, use: (client: PaymentClient) => Promise<T>) {
  const { createPaymentClient } = await import(join(release.folder, 'dist/payment-soap/client.js'))
  const client = createPaymentClient({ timeoutMs: 60_000, ...options })
  return await use(client).finally(() => client.close())
}

/** Runs the commands in a page that contain `words`. Their files are in `folder`. */
function followStep(page: string, words: string): void {
  const blocks = readFileSync(assetPath(page), 'utf8').match(/(?<=```sh\n)[^`]+/g)
  const script = blocks?.find((block) => block.includes(words)) ?? 'false'
  const agora = `#!/bin/sh\nexec '${process.execPath}' '${assetPath('dist/launcher/main.js')}' "$@"`
  writeFileSync(join(folder, 'agora'), agora, { mode: 0o700 })
  execFileSync('sh', ['-ec', script], { cwd: folder, env: environmentFor(cluster) })
}

async function askReplica(channel: ChannelCredentials, id: string) {
  const options = { 'grpc.ssl_target_name_override': 'products.replica.agora' }
  const client = new Client(cluster.report.products[0] ?? '', channel, options)
  const { path, requestSerialize, responseDeserialize } = productsDefinition().GetItems
  const call = promisify<object, unknown>((request, done) =>
    client.makeUnaryRequest(path, requestSerialize, responseDeserialize, request, done),
  )
  return await call({ context: {}, ids: [id] }).finally(() => client.close())
}

describe('a marketplace that runs 0.1.0', needs(history(firstRelease)), () => {
  beforeAll(async () => {
    release = buildRelease(firstRelease)
    folder = mkdtempSync(join(tmpdir(), 'agora-user-'))
    symlinkSync(release.folder, join(folder, 'installed'))
    cluster = await startCluster({ flags, version: join(folder, 'installed') })
    keyed = await useEveryKey(cluster.report)
    for (const login of ['seller login ann', 'buyer --profile shop login bob']) {
      const run = release.agora(cluster, [...login.split(' '), '--password-file', '-'], password)
      expect(run.status).toBe(0)
    }
    oldPaymentUrl = cluster.report.payment
    const charge = { reference: 'before', card: goodCard, amount: usd(500) }
    await withOldClient({ url: oldPaymentUrl }, (client) => client.processPayment(charge))
  })
  afterAll(async () => {
    await cluster?.remove()
    release?.remove()
    if (folder !== undefined) rmSync(folder, { recursive: true })
  })

  it('is told to stop and start, and a rolling restart touches no process', async () => {
    const before = pids()
    expect(await cluster.agoraMeanwhile(['restart', '--rolling'])).toMatchObject({
      status: 1,
      stderr: `customers-0 or its group runs an Agora that is too old to work together with this one. \
Nothing was restarted.
Stop and start the marketplace instead; all data is kept: ./agora down, and then start it as you \
did before.\n`,
    })
    expect(pids()).toEqual(before)
    await eventually(() => expect(release.agora(cluster, ['status']).status).toBe(0))
  })

  it('is stopped and started by this version', async () => {
    const down = await cluster.agoraMeanwhile(['down'])
    expect(down).toMatchObject({ status: 0, stderr: expect.stringMatching(/^Stopping the.*\n$/) })
    rmSync(join(folder, 'installed'))
    symlinkSync(packageRoot, join(folder, 'installed'))
    await cluster.start()
    expect(cluster.report.payment).toMatch(/^https:/)
  })

  it('gives each request that is repeated with its key the first answer, and one effect', async () => {
    await expectOneEffect(keyed)
  })

  it('keeps people logged in at the command line', () => {
    const changed = cluster.agora(['seller', 'price', keyed.itemId, '19.99'])
    expect(changed).toMatchObject({ status: 0, stdout: expect.stringContaining('19.99 USD') })
    expect(cluster.agora(['buyer', '--profile', 'shop', 'purchases']).stdout).toContain('completed')
  })

  it('refuses an old payment client until it has https and the key', async () => {
    const ask = (options: object) => withOldClient(options, (one) => one.getPayment('before'))
    await expect(ask({ url: oldPaymentUrl })).rejects.toMatchObject({ code: 'PAYMENT_UNAVAILABLE' })
    followStep('docs/operating/upgrade.md', 'payment-key')
    const https = { url: cluster.report.payment, caPath: join(folder, 'payment-ca.pem') }
    await expect(ask(https)).rejects.toThrow('X-Api-Key')
    const apiKey = readFileSync(join(folder, 'payment-key.txt'), 'utf8').trim()
    const payment = await ask({ ...https, apiKey })
    expect(payment).toMatchObject({ status: 'APPROVED', charged: { amount: usd(500) } })
  })

  it('refuses an old client of the replicas until it has a certificate', async () => {
    const plain = askReplica(credentials.createInsecure(), keyed.itemId)
    await expect(plain).rejects.toMatchObject({ code: status.UNAVAILABLE })
    followStep('docs/integrating/grpc.md', './agora secret')
    const pem = (name: string) => readFileSync(join(folder, `replica-${name}.pem`))
    const tls = credentials.createSsl(pem('ca'), pem('key'), pem('certificate'))
    expect(await askReplica(tls, keyed.itemId)).toMatchObject({ items: [{ name: 'Desk Lamp' }] })
  })
})
