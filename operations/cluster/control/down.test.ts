import { lstatSync, mkdirSync, readdirSync, symlinkSync, writeFileSync } from 'node:fs'
import { dirname, join } from 'node:path'
import { afterEach, beforeEach, describe, expect, it, vi } from 'vitest'
import { folderForEach } from '../../../platform/testing/temporary-folder.ts'
import { ClusterDirectory, openDirectory } from '../directory.ts'
import { keepOwnKey } from '../consortium/home.ts'
import { keepSecret } from '../secrets/keep.ts'
import { down } from './down.ts'

const folder = folderForEach()
let printed = vi.spyOn(process.stderr, 'write')
beforeEach(() => {
  printed = vi.spyOn(process.stderr, 'write').mockReturnValue(true)
})
afterEach(() => void vi.restoreAllMocks())

function write(...files: string[]): void {
  for (const file of files) {
    mkdirSync(dirname(join(folder, file)), { recursive: true })
    writeFileSync(join(folder, file), 'x')
  }
}

/** Files and empty folders. */
const found = (): string[] =>
  readdirSync(folder, { recursive: true, withFileTypes: true })
    // Newer Nodes follow links.
    .filter(({ parentPath }) => !lstatSync(parentPath).isSymbolicLink())
    .map((entry) => join(entry.parentPath, entry.name).slice(folder.length + 1))
    .filter((path, _, all) => !all.some((other) => other.startsWith(`${path}/`)))
    .toSorted()

const purge = () => down(new ClusterDirectory(folder), { purge: true })

describe('down --purge', () => {
  const foreign = [
    'cluster.json',
    'customers-1/contract.pdf',
    'customers-1/postgres/dump.sql',
    'drills/payment',
    'logs/payment.log',
    'members.json',
    'payment/ledger.jsonl',
  ]

  it('deletes nothing where no cluster was started', async () => {
    write(...foreign)
    expect(await purge()).toBe(0)
    expect(found()).toEqual(foreign)
    expect(printed.mock.calls.join('')).toContain('Nothing was deleted')
  })

  it('deletes what a cluster wrote, and nothing else', async () => {
    const others = ['customers-1/contract.pdf', 'logs/nginx.log', 'payment/invoice']
    write(...others, 'customers-1/postgres/x', 'customers-1/postgres.log', 'customers-1/incoming/x')
    write('logs/buyer-0.log', 'logs/buyer-0.log.4', 'payment/ledger.jsonl', 'members.json')
    write('customers-1/tail/95')
    const directory = new ClusterDirectory(folder)
    directory.secret()
    directory.holdDown('seller-3')
    expect(await purge()).toBe(0)
    expect(found()).toEqual(others)
    expect(await purge()).toBe(0)
    expect(found()).toEqual(others)
  })

  it.each([
    ['a restore of this marketplace needs it', {}],
    ['your partners trust its key', { CONSORTIUM: 'nord https://nord.example KEY 10' }],
    ['your databases need it', { PRODUCTS_ENGINE: 'postgres' }],
  ])('keeps the secret, also the next time, if %s', async (reason, environment) => {
    const directory = new ClusterDirectory(folder)
    const secret = directory.secret()
    directory.writeRecord({
      supervisorPid: 2 ** 30,
      startedAtUnixMs: 1,
      environment,
      processes: [],
    })
    if (Object.keys(environment).length === 0) keepSecret(directory)
    write('payment/ledger.jsonl')
    expect([await purge(), await purge()]).toEqual([0, 0])
    expect(found()).toEqual(['cluster-secret', 'keep-secret'])
    expect(directory.secret()).toBe(secret)
    expect(printed.mock.calls.join('').split(`Kept its secret, because ${reason}.`)).toHaveLength(3)
  })

  it('keeps the secret for a partner that was added by command', async () => {
    const directory = new ClusterDirectory(folder)
    directory.secret()
    keepOwnKey({ directory })
    await purge()
    expect(printed.mock.calls.join('')).toContain('because your partners trust its key.')
  })

  it('says that it deletes a secret which nobody is known to need', async () => {
    new ClusterDirectory(folder).secret()
    await purge()
    expect(printed.mock.calls.join('')).toContain('Its secret is deleted, too.')
  })

  it('deletes the folder if nothing else is in it', async () => {
    new ClusterDirectory(folder).create()
    write('products-0/postgres/x', 'logs/products-0.log')
    expect(await purge()).toBe(0)
    expect(() => readdirSync(folder)).toThrow('ENOENT')
  })

  it('keeps links to other disks, and empties what they lead to', async () => {
    write('disk/postgres/x', 'others/products-1/postgres/x')
    symlinkSync(join(folder, 'others'), join(folder, 'data'))
    symlinkSync(join(folder, 'disk'), join(folder, 'others', 'customers-0'))
    const directory = new ClusterDirectory(join(folder, 'data'))
    directory.secret()
    expect(await down(directory, { purge: true })).toBe(0)
    expect(found()).toEqual(['data', 'disk', 'others/customers-0'])
  })
})

it.each(['', ' '])('a data directory must have a name (not "%s")', (dataDir) => {
  expect(() => openDirectory(dataDir)).toThrow('--data-dir is empty')
})
