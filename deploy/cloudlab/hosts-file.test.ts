import { spawnSync } from 'node:child_process'
import { readFileSync, writeFileSync } from 'node:fs'
import { join } from 'node:path'
import { expect, it } from 'vitest'
import { clusterConfig } from '../../operations/cluster/config.ts'
import { groups } from '../../operations/cluster/plan.ts'
import { assetPath } from '../../platform/assets.ts'
import { loadConfig } from '../../platform/config.ts'
import { temporaryFolder } from '../../platform/testing/temporary-folder.ts'
import { readText } from '../../platform/text-file.ts'
import { clusterSettings, settingsReadBy } from './cluster-settings.ts'
import { parseHosts } from './hosts-file.ts'

const example = readFileSync(new URL('hosts.example', import.meta.url), 'utf8')

it('makes valid settings from the example', () => {
  const settings = clusterSettings(parseHosts(example))
  expect(settings).toMatchObject({
    CUSTOMER_DBS: '0-10.10.1.1:6080,1-10.10.1.2:6085,2-10.10.1.3:6090',
    BUYER_SERVERS: '10.10.1.31:5020,10.10.1.32:5025',
    PAYMENT_URL: 'https://10.10.1.41:5090/payment',
  })
  const config = loadConfig(clusterConfig, { ...settings, CLUSTER_SECRET: 'x'.repeat(16) })
  expect(config.productDbs).toHaveLength(3)
})

it('keeps the address of a member when others come and go', () => {
  const without = example.replace(/^.*products-1$/m, '10.10.1.14 products-3')
  const { PRODUCT_DBS } = clusterSettings(parseHosts(without))
  expect(PRODUCT_DBS).toBe('0-10.10.1.11:6180,2-10.10.1.13:6190,3-10.10.1.14:6195')
})

it.each([
  { from: '10.10.1.3 ', to: '10.10.1.4 ', restarted: [] },
  { from: '10.10.1.41', to: '10.10.1.42', restarted: ['buyers'] },
  { from: '#SMTP_URL', to: 'SMTP_URL', restarted: ['buyers'] },
  { from: '#PICTURES_S3_SECRET_KEY=', to: 'PICTURES_S3_SECRET_KEY=x', restarted: ['products'] },
  { from: '#LOG_LEVEL', to: 'LOG_LEVEL', restarted: groups },
  {
    from: '10.10.1.3 ',
    to: '10.10.1.4 ',
    more: 'CUSTOMERS_ENGINE=postgres',
    restarted: ['sellers', 'buyers', 'partners'],
  },
])('restarts $restarted for $to', ({ from, to, more = '', restarted }) => {
  const changed = groups.filter((group) => {
    const read = (text: string) => settingsReadBy(group, clusterSettings(parseHosts(text + more)))
    return String(read(example)) !== String(read(example.replace(from, to)))
  })
  expect(changed).toEqual(restarted)
})

it('takes further products groups, but no gap between them', () => {
  const more = `${example}a products2-0\nb products2-1\nc products2-2\na products3-0\n`
  const { shell, parse } = readBoth(more)
  expect(shell.stdout).toContain('a products2-0 products3-0\n')
  const settings = clusterSettings(parse())
  expect(settings.PRODUCT_DBS_2).toBe('0-a:5300,1-b:5305,2-c:5310')
  const config = loadConfig(clusterConfig, { ...settings, CLUSTER_SECRET: 'x'.repeat(16) })
  expect(config.productGroups.map(({ length }) => length)).toEqual([3, 3, 1])
  const withGap = parseHosts(`${example}a products3-0`)
  expect(() => clusterSettings(withGap)).toThrow('no line for products2')
})

it('takes IPv6, names, comments and settings', () => {
  const { hosts, settings } = parseHosts(`
    [fd00::7] customers-0   # the first
    db-7 payment alice@db-7.example
    CORS_ORIGINS=https://shop.example
    # nothing
  `)
  expect(hosts).toEqual([
    { address: '[fd00::7]', group: 'customers', number: 0 },
    { address: 'db-7', group: 'payment', number: 0 },
  ])
  expect(settings).toEqual({ CORS_ORIGINS: 'https://shop.example' })
})

it('gives portals their ports, whichever others there are', () => {
  const portals = 'a order-portal-1\nb order-portal-0\n'
  const settings = clusterSettings(parseHosts(example + portals))
  expect(settings).toMatchObject({ ORDER_PORTALS: 'b:5150,a:5155' })
  expect(settings).not.toHaveProperty('ADMIN_PORTALS')
  expect(clusterSettings(parseHosts(`${example}${portals}a admin-portal-0`))).toMatchObject({
    ADMIN_PORTALS: 'a:5100',
    ORDER_PORTALS: 'b:5150,a:5155',
  })
  expect(() => clusterSettings(parseHosts(`${example}a admin-portal-1`))).toThrow('Expected 0, 1')
})

it('reads settings as .env does, but keeps a # that is part of a word', () => {
  const { settings, warnings } = parseHosts(`
    PAYMENT_API_KEY="made-up-key #0123456789" # ours
    export CURRENCY = 'EUR'
    CATEGORY_NAMES=1=C# Books,2=Toys
    OTEL_EXPORTER_OTLP_HEADERS=a=b
    NODE_OPTIONS=--max-old-space-size=2048`)
  expect(warnings).toEqual([])
  expect(settings).toEqual({
    PAYMENT_API_KEY: 'made-up-key #0123456789',
    CURRENCY: 'EUR',
    CATEGORY_NAMES: '1=C# Books,2=Toys',
    OTEL_EXPORTER_OTLP_HEADERS: 'a=b',
    NODE_OPTIONS: '--max-old-space-size=2048',
  })
})

it.each([
  ['items_max=5', 'line 1: Agora does not read items_max; if you mean ITEMS_MAX'],
  ['ITEMS_MAX=5\nITEMS_MAX=6', 'line 1: ITEMS_MAX gets another value in line 2'],
  ['PAYMENT_URL=https://pay.example/', 'line 1: PAYMENT_URL cannot be set here'],
  ['CURENCY=EUR', 'line 1: Agora does not read CURENCY; if you mean CURRENCY'],
  ['PORTAL_KEYS="hunter2', 'line 1: the value of PORTAL_KEYS has no closing quote'],
  ['PORTAL_KEYS=“hunter2”', 'line 1: the value of PORTAL_KEYS includes its typographic quotes'],
  ['hunter2.x=1', 'line 1: this is not the name of a variable'],
])('refuses the setting %j', (text, message) => {
  expect(() => parseHosts(text)).toThrow(`hosts, ${message}`)
  expect(() => parseHosts(text)).not.toThrow('hunter2')
})

it('reads an installed file whose settings a new one could not have', () => {
  const installed = parseHosts('ITEMS_MAX=5\nITEMS_MAX=6', 'hosts', { isInstalled: true })
  expect(installed.settings).toEqual({ ITEMS_MAX: '6' })
})

/** What the scripts and parseHosts() make of one file. */
function readBoth(content: string | Buffer) {
  const file = join(temporaryFolder(), 'hosts')
  writeFileSync(file, content)
  const script = `. '${assetPath('deploy/cloudlab/machines.sh')}'; echo "$machines"`
  const shell = spawnSync('bash', ['-c', script, 'deploy.sh', file], { encoding: 'utf8' })
  return { shell, parse: () => parseHosts(readText(file)) }
}

const plain = '# On 10.0.0.9 runs nothing.\na customers-0\nITEMS_MAX=5\na payment\nb buyer-0 me@c\n'

it.each([
  ['a byte order mark', `\ufeff${plain}`],
  ['CRLF', plain.replaceAll('\n', '\r\n')],
  ['CR', plain.replaceAll('\n', '\r')],
  ['UTF-16', Buffer.from(`\ufeff${plain}`, 'utf16le')],
  ['UTF-16, big-endian', Buffer.from(`\ufeff${plain}`, 'utf16le').swap16()],
  ['spaces that do not break', plain.replaceAll(' ', '\u00a0')],
  ['settings with spaces', `${plain}export CURRENCY=EUR\nMARKETPLACE_NAME = client\nx=a buyer-1`],
])('both readers find the same machines with %s', (_, content) => {
  const { shell, parse } = readBoth(content)
  expect(shell).toMatchObject({ status: 0, stdout: 'a customers-0 payment\nme@c buyer-0\n' })
  expect(parse().hosts.map(({ address, group }) => `${address} ${group}`)).toEqual([
    'a customers',
    'a payment',
    'b buyers',
  ])
})

it.each([
  ['c payment', 'line 4 has the same process'],
  ['c customers-00', 'line 2 has the same process'],
  ['c', 'the second word is no process; write one of customers-N'],
  ['c Customer_1', 'the second word is no process; if you mean customers-1'],
  ['c products9-0', 'the second word is no process; the groups are products, and products2 to'],
  ['c payment-0', 'the second word is no process; if you mean payment,'],
  ['10.10.1.1:5000 buyer-1', 'the first word is not the address'],
  ['c buyer-1 seller-0', 'only a login may follow'],
  ['c buyer-1 me@c hunter2', 'only a login may follow'],
  ['PAYMENT_API_KEY: hunter2', 'this is no assignment; write PAYMENT_API_KEY=value'],
  ['postgres://me:hunter2@db/agora', 'the second word is no process'],
])('both readers refuse the line %j', (line, message) => {
  const { shell, parse } = readBoth(plain + line)
  expect(parse).toThrow(`hosts, line 6: ${message}`)
  expect(parse).not.toThrow('hunter2')
  expect(shell).toMatchObject({ status: 1, stdout: '', stderr: expect.stringContaining('line 6:') })
  expect(shell.stderr).not.toContain('hunter2')
})

it.each([
  [/^.*payment$/m, 'no line for payment'],
  [/^.*seller-0$/m, 'numbers the sellers 1. Expected 0, 1, 2'],
])('refuses a cluster without %s', (missing, message) => {
  expect(() => clusterSettings(parseHosts(example.replace(missing, '')))).toThrow(message)
})
