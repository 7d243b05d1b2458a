/** No empty, foreign or older part takes the place of a used one, whatever a machine has forgotten. */
import { execFileSync } from 'node:child_process'
import { copyFileSync, mkdirSync, readdirSync, readFileSync, rmSync, writeFileSync } from 'node:fs'
import { join } from 'node:path'
import { afterAll, beforeAll, describe, expect, it } from 'vitest'
import { startCluster, type TestCluster } from '../../../lab/torture/cluster/temporary-cluster.ts'
import { newKey } from '../../../operations/backup/sealed/keys.ts'
import { lamp } from '../../../operations/demo/people.ts'
import { folderForAll } from '../../../platform/testing/temporary-folder.ts'
import { eventually } from '../../../platform/until.ts'
import { buyCart, newBuyer, newSeller, uniqueName } from '../../e2e/people.ts'

const flags = ['--customers', '1', '--products', '1', '--sellers', '1', '--buyers', '1']
const kept = folderForAll()
const folders = ['customers-0', 'products-0', 'payment']

let cluster: TestCluster
const at = (name: string): string => join(cluster.directory.path, name)

async function trade({ report } = cluster): Promise<number> {
  const [seller, buyer] = [await newSeller(report), await newBuyer(report)]
  const { item } = await seller.createItem(lamp)
  await buyer.addToCart(item.id, 1)
  expect((await buyCart(buyer)).state).toBe('completed')
  return (await seller.me()).id
}

/** The cluster must be stopped. */
function keep(as: string): void {
  for (const name of folders) execFileSync('cp', ['-a', at(name), join(kept, `${as}-${name}`)])
}

/** Also forgets all that the servers' machine has noted. `empty` has no copy. */
function putInPlace(which: string, name: string): void {
  const notes = readdirSync(at('')).filter((one) => /^(pinned-|known-members)/.test(one))
  for (const one of [name, ...notes]) rmSync(at(one), { recursive: true, force: true })
  if (which !== 'empty') execFileSync('cp', ['-a', join(kept, `${which}-${name}`), at(name)])
}

async function signUp(server: string | undefined): Promise<number> {
  const account = { username: uniqueName('x'), password: 'a long password', name: 'Stranger' }
  const headers = { 'content-type': 'application/json' }
  const body = JSON.stringify(account)
  return (await fetch(`${server}/v1/accounts`, { method: 'POST', headers, body })).status
}

async function expectStatus(text: string): Promise<void> {
  await eventually(async () =>
    expect((await cluster.agoraMeanwhile(['status'])).stdout).toContain(text),
  )
}

beforeAll(async () => {
  const { key, text } = await newKey()
  writeFileSync(join(kept, 'key'), text)
  mkdirSync(join(kept, 'store'))
  const backups = { BACKUP_KEY: key.setting, BACKUP_DIR: join(kept, 'store') }
  cluster = await startCluster({ flags, environment: { ARGON2_MEMORY_KIB: '1024', ...backups } })
  await trade()
  await cluster.stop()
  keep('foreign')
  for (const name of folders) putInPlace('empty', name)
  await cluster.start()
  await trade()
  expect((await cluster.agoraMeanwhile(['backup', '--now'])).status).toBe(0)
  const [newest = ''] = readdirSync(join(kept, 'store'))
    .filter((name) => /^agora-.*\.age$/.test(name))
    .sort()
    .reverse()
  copyFileSync(join(kept, 'store', newest), join(kept, 'backup.age'))
  await cluster.stop()
  keep('older')
  await cluster.start()
  expect(await signUp(cluster.report.sellers[0])).toBe(201)
  await trade()
  await cluster.stop()
  keep('right')
}, 300_000)
afterAll(() => cluster?.remove())

/** Starts with one wrong group, which keeps `up` from getting ready. */
async function withWrong(which: string, name: string, work: () => Promise<void>): Promise<void> {
  putInPlace(which, name)
  const started = cluster.start().catch(() => undefined)
  try {
    await work()
  } finally {
    await cluster.stop()
    await started
    putInPlace('right', name)
  }
}

const findings = {
  empty: 'is empty',
  foreign: 'belongs to the marketplace',
  older: 'is an older copy',
}

describe.each(['customers', 'products'])('the %s group', (group) => {
  it.each(Object.entries(findings))('is refused if it is %s', (which, found) =>
    withWrong(which, `${group}-0`, async () => {
      await eventually(() => expect(cluster.said()).toContain(found))
      await expectStatus(`the ${group} group ${found}`)
      const { sellers, buyers } = cluster.report
      if (group === 'customers') expect(await signUp(sellers[0])).toBe(503)
      else expect((await fetch(`${buyers[0]}/v1/items`)).status).toBe(503)
      for (const words of [
        ['backup', join(kept, 'no.gz')],
        ['settle'],
        ['replace-ledger', '--yes'],
      ]) {
        const { status, stderr } = await cluster.agoraMeanwhile(words)
        expect([words, status > 0], stderr).toEqual([words, true])
      }
    }),
  )
})

describe('the ledger', () => {
  const damage = (): void => {
    const path = at('payment/ledger.jsonl')
    writeFileSync(path, readFileSync(path, 'utf8').replace('"type":"charge"', '"type":"bharge"'))
  }

  it.each([...Object.entries(findings), ['damaged', 'replace-ledger']])(
    'takes no payment if it is %s, until the operator has confirmed it',
    async (which, found) => {
      for (const name of folders) putInPlace('right', name)
      if (which === 'damaged') damage()
      else putInPlace(which, 'payment')
      await cluster.start()
      await expectStatus(found)
      for (const command of ['status', 'doctor']) {
        const { status, stdout } = await cluster.agoraMeanwhile([command])
        expect([status > 0, stdout]).toEqual([true, expect.stringContaining('replace-ledger')])
      }
      expect((await fetch(`${cluster.report.buyers[0]}/v1/items`)).status).toBe(200)
      expect((await cluster.agoraMeanwhile(['settle'])).status).toBe(7)
      expect((await cluster.agoraMeanwhile(['replace-ledger'])).status).toBe(2)
      const replaced = await cluster.agoraMeanwhile(['replace-ledger', '--yes'])
      expect(replaced.status, replaced.stderr).toBe(0)
      await trade()
      await cluster.stop()
    },
  )

  it('that was replaced does not come back, and a file that is put back is not replaced', async () => {
    putInPlace('right', 'payment')
    await cluster.start()
    await eventually(() => expect(cluster.said()).toContain(findings.older))
    copyFileSync(join(kept, 'older-payment', 'ledger.jsonl'), at('payment/ledger.jsonl'))
    const { status, stderr } = await cluster.agoraMeanwhile(['replace-ledger', '--yes'])
    expect([status, stderr]).toEqual([2, expect.stringContaining('./agora restart payment')])
    await cluster.stop()
  })
})

it('a salvage fills the lost group from a backup, and no stranger gets a seller’s id', async () => {
  const rescue = join(kept, 'rescue.gz')
  for (const name of folders) putInPlace('right', name)
  await withWrong('empty', 'customers-0', async () => {
    await expectStatus(findings.empty)
    const words = ['backup', '--salvage', rescue, '--fill-from', join(kept, 'backup.age')]
    expect((await cluster.agoraMeanwhile(words)).stderr).toContain('Add --key')
    const { status, stderr } = await cluster.agoraMeanwhile([...words, '--key', join(kept, 'key')])
    expect(status, stderr).toBe(0)
  })
  for (const name of folders) putInPlace('empty', name)
  await cluster.start()
  const restored = await cluster.agoraMeanwhile(['restore', rescue])
  expect(restored.status, restored.stderr).toBe(0)
  expect(await trade()).toBeGreaterThan(1_000_000)
})
