import { readFileSync, writeFileSync } from 'node:fs'
import { join } from 'node:path'
import { expect, it } from 'vitest'
import { assetPath } from '../../platform/assets.ts'
import { temporaryFolder } from '../../platform/testing/temporary-folder.ts'
import { type Service, serviceFiles, unitText, writeServiceFiles } from './files.ts'

const servers = { sellers: [{ host: '::1', port: 1 }], buyers: [{ host: '::1', port: 2 }] }
const settings = { SHOP_URLS: 'https://shop.example', DESK_URLS: 'https://desk.example' }
const service: Service = {
  user: { username: 'ann', uid: 1000, gid: 1000 },
  folder: '/home/ann/100% "mine"',
  root: '/home/ann/$agora',
  isClone: true,
  node: '/opt/my node/node',
  dataDir: '/data',
  backupDir: '/my backups',
  hidden: [],
}

const shipped = (path: string): string => readFileSync(assetPath(path), 'utf8')
const matches = (text: string, pattern: RegExp): string[] => text.match(pattern) ?? []

it('confines the service like those of deploy.sh', () => {
  const [, theirs = ''] = /^confinement.*?\n(NoNew.*?)"\n\}/ms.exec(
    shipped('deploy/cloudlab/machine/services.sh'),
  ) ?? ['']
  const own = /^CapabilityBoundingSet=.*?\n\n/ms.exec(unitText(service))?.[0] ?? ''
  const directives = (text: string): string[] => matches(text, /^\w+=.*/gm).sort()
  expect(directives(own)).toContain('ProtectSystem=strict')
  expect(directives(own)).toEqual(directives(theirs))
})

it('writes paths so that systemd takes them as they are', () => {
  expect(unitText(service).split('\n')).toEqual(
    expect.arrayContaining([
      'WorkingDirectory=/home/ann/100%% "mine"',
      'Environment="PATH=/opt/my node:/usr/local/bin:/usr/bin:/bin"',
      'ExecStart=/bin/sh "/home/ann/$$agora/agora" up',
      'ReadWritePaths="-/data" "-/my backups"',
    ]),
  )
})

it('waits for its disks, but needs only that of the data', () => {
  const lines = unitText({ ...service, backupDir: '/mnt/other-disk/.ü' }).split('\n')
  expect(lines).toContain('RequiresMountsFor="/home/ann/$agora" "/data"')
  expect(lines).toContain(
    'After=mnt.mount mnt-other\\x2ddisk.mount mnt-other\\x2ddisk-.\\xc3\\xbc.mount',
  )
  expect(lines.join()).not.toContain('mkdir')
})

it('goes on if the kernel kills one process, like the services of deploy.sh', () => {
  for (const unit of [unitText(service), shipped('deploy/cloudlab/machine/services.sh')]) {
    expect(unit).toMatch(/^OOMPolicy=continue$/m)
  }
})

it('lets Caddy wait as long as nginx, for each path', () => {
  const caddyfile = serviceFiles({ settings, ...servers })[1]?.text ?? ''
  const nginx = shipped('deploy/nginx/agora.conf')
  const ofCaddy = [...caddyfile.matchAll(/path_regexp (\S+).*?response_header_timeout (\d+)s/gs)]
  const ofNginx = [...nginx.matchAll(/location [=~] (\S+) \{.*?proxy_read_timeout (\d+m?)s/gs)]
  const waitFor = (path: string, waits: RegExpExecArray[]) =>
    waits.find(([, paths]) => new RegExp(`^${paths}$`).test(path))?.[2]
  const paths = `/checkout /v1/purchases /v1/purchases/1 /v1/accounts /v1/sessions /v1/me/data
    /v1/email-codes /v1/me/email /v1/password-resets/1 /webhooks/stripe /v1/changes /v1/me`.split(
    /\s+/,
  )
  for (const path of paths) expect(waitFor(path, ofCaddy), path).toBe(waitFor(path, ofNginx))
  // Caddy's own health checks replace the short wait for /livez.
  expect(new Set(matches(caddyfile, /(?<=response_header_timeout )\d+s/g))).toEqual(
    new Set(matches(nginx, /(?<=proxy_read_timeout )\d+s/g)),
  )
})

it('keeps a file that exists, and writes the other', () => {
  const folder = temporaryFolder()
  const [unit, caddyfile] = [join(folder, 'agora.service'), join(folder, 'Caddyfile')]
  writeFileSync(unit, 'mine')
  const local = { ...settings, HTTPS_AUTHORITY: 'local' }
  const result = writeServiceFiles({ settings: local, ...servers, folder })
  expect(result).toMatchObject({ written: [caddyfile], kept: [unit] })
  expect(readFileSync(unit, 'utf8')).toBe('mine')
  expect(readFileSync(caddyfile, 'utf8')).toContain('tls internal')
})

it.each([{}, { SHOP_URLS: 'http://shop.example' }, { ...settings, TLS_CERT: 'cert.pem' }])(
  'has no Caddyfile for %j',
  (settings) => expect(serviceFiles({ settings, ...servers })).toHaveLength(1),
)
