/** Commands for the processes that `./agora start-server-group` runs. */
import { execFile } from 'node:child_process'
import { join } from 'node:path'
import { afterEach, beforeEach, describe, expect, it } from 'vitest'
import { ClusterDirectory } from '../../../operations/cluster/directory.ts'
import { packageRoot } from '../../../platform/assets.ts'
import { isAlive } from '../../../platform/postgres/processes.ts'
import { firstPort, freePort } from '../../../platform/testing/ports.ts'
import { eventually, until } from '../../../platform/until.ts'
import { scratchPostgres, urlOf } from '../../integration/postgres/postgres-fixture.ts'
import { temporaryFolder } from '../../../platform/testing/temporary-folder.ts'

let dataDir = ''
let environment: Record<string, string> = {}
beforeEach(async () => {
  dataDir = temporaryFolder()
  const address = async (): Promise<string> => `127.0.0.1:${await freePort()}`
  environment = {
    DATA_DIR: dataDir,
    PAYMENT_URL: `https://${await address()}/payment`,
    SELLER_SERVERS: `${await address()},${await address()}`,
  }
})
afterEach(async ({ task }) => {
  if (task.result?.state === 'fail') await agora('down')
})

function agora(...args: string[]): Promise<{ code: number; said: string }> {
  const argv = [join(packageRoot, 'dist/launcher/main.js'), ...args]
  return new Promise((resolve) => {
    const env = { ...process.env, ...environment }
    const child = execFile(process.execPath, argv, { env }, (_, stdout, stderr) =>
      resolve({ code: child.exitCode ?? -1, said: stdout + stderr }),
    )
  })
}

const pidOf = (group: 'payment' | 'sellers' | 'products', name: string): number =>
  new ClusterDirectory(dataDir, group).findProcess(name)?.pid ?? 0

it('restart, kill and down find the processes of a group', async () => {
  const group = agora('start-server-group', 'payment')
  await until(() => pidOf('payment', 'payment') > 0)
  const first = pidOf('payment', 'payment')
  const { code, said } = await agora('restart', '--rolling')
  expect(said).toMatch(/^payment is running again after .* s\.\n$/)
  expect(code).toBe(0)
  const second = pidOf('payment', 'payment')
  expect([first, second].map(isAlive)).toEqual([false, true])
  // All but the payment service are missing: 1 + 2 + 4, and 16 because they do not come.
  await eventually(async () => expect((await agora('status', '--wait', '1')).code).toBe(23))

  await agora('kill', 'payment')
  await until(() => !isAlive(second))
  expect(await agora('restart', 'payment')).toMatchObject({ code: 0 })
  expect(await agora('down')).toMatchObject({ code: 0 })
  expect(await group).toMatchObject({ code: 0 })
})

it('a rolling restart stops no server while another one does not work', async () => {
  const group = agora('start-server-group', 'seller')
  await until(() => ['seller-0', 'seller-1'].every((name) => pidOf('sellers', name) > 0))
  const before = pidOf('sellers', 'seller-0')
  const { code, said } = await agora('restart', '--rolling', 'seller', '--timeout', '1')
  expect(said).toMatch(/^seller-0 was not restarted, because others are missing:\n {2}seller-1: /)
  expect(code).toBe(1)
  expect(pidOf('sellers', 'seller-0')).toBe(before)
  expect(await agora('down', '--purge')).toMatchObject({ code: 0 })
  expect(await group).toMatchObject({ code: 0 })
})

describe('a replica with DATABASE_URL', () => {
  const server = scratchPostgres()

  it('is not wiped, also from a terminal that lacks the variable', async () => {
    environment.PRODUCT_DBS = `0-127.0.0.1:${firstPort}`
    environment.DATABASE_URL = urlOf(server(), 'postgres')
    const group = agora('start-server-group', 'products')
    await until(() => pidOf('products', 'products-0') > 0)
    environment.DATABASE_URL = ''
    const said = expect.stringContaining('products-0 has no data on this machine')
    expect(await agora('wipe', 'products-0')).toEqual({ code: 1, said })
    expect(await agora('down')).toMatchObject({ code: 0 })
    await group
  })
})
