/**
 * deploy.sh over real ssh and systemd, with TLS, while people buy. Each test goes on with the
 * marketplace that the one before has left.
 */
import type { ChildProcess } from 'node:child_process'
import { afterAll, beforeAll, beforeEach, describe, expect, it } from 'vitest'
import { assetPath } from '../../../platform/assets.ts'
import { linux, needs, root } from '../../../platform/testing/needs.ts'
import { seldom, until } from '../../../platform/until.ts'
import { latestRelease } from '../../releases.ts'
import { history } from '../upgrade/release.ts'
import { type Ran, ran } from './hosts.ts'
import { missingForImage, operator } from './image.ts'
import { home, Site, tlsSettings } from './site.ts'
import type { Verdict } from './trade.ts'

const lacks = needs(linux, root, missingForImage(), history(latestRelease.commit))

/** All that a host runs with, now and after a reboot, and the ids of its services. */
const fingerprint = `cd ${home} && sudo cat hosts environment state | sha256sum &&
  readlink project && systemctl show -p MainPID 'agora@*' | sort`

describe('deploy.sh, on hosts with ssh and systemd', lacks, () => {
  let site: Site
  let trade: { readonly child: ChildProcess; readonly ended: Promise<Ran> }
  let purchases = 0
  let hasFailed = false

  const deploy = (settings = site.settings): Promise<Ran> => site.run('new', 'deploy.sh', settings)
  const succeeds = ({ code, said }: Ran): void => expect(code, said).toBe(0)
  const agora = (host: number, words: string) => site.on(host, `${home}/agora ${words}`)

  /** All processes work, and people buy. */
  async function expectOpen(): Promise<void> {
    await agora(0, 'status --wait 300')
    const before = purchases
    await until(() => purchases >= before + 4, 'people buy', seldom)
  }

  function startTrade(): void {
    const at = (host: number, port: number) => `https://${site.hosts.addresses[host]}:${port}`
    const buyers = [at(0, 5020), at(2, 5025), at(3, 5025)].join()
    const program = assetPath('dist/test/system/deploy/trade.js')
    const child = site.hosts.spawn([process.execPath, program, 'ca.pem', at(1, 5000), buyers])
    trade = { child, ended: ran(child) }
    child.stdout?.on('data', (text: string) => {
      purchases += text.match(/^bought$/gm)?.length ?? 0
    })
  }

  beforeAll(async () => {
    site = new Site()
    await site.prepare()
  })
  afterAll(() => site?.hosts.remove())
  beforeEach(({ skip, onTestFailed }) => {
    skip(hasFailed, 'an earlier step has failed')
    onTestFailed(() => {
      hasFailed = true
    })
  })

  it('deploys the latest release', async () => {
    await site.build('old')
    succeeds(await site.run('old', 'deploy.sh'))
    startTrade()
    await expectOpen()
  })

  it('upgrades it, and runs its services as a confined user without sudo', async () => {
    await site.build('new')
    succeeds(await deploy())
    await expectOpen()
    expect(new Set(await site.onAll(`ls ${home}/versions`))).toEqual(new Set([site.commit]))
    const users = await site.onAll(
      'ps -o user:20= -C node,MainThread,node-MainThread,postgres | sort -u',
    )
    expect(new Set(users)).toEqual(new Set(['agora-service']))
    expect(await site.on(0, 'sudo -l -U agora-service || true')).toContain('not allowed to run')
    // Commands recognise the confined processes.
    expect(await agora(0, 'status')).toMatch(/^buyer-0 +\S+ +\d+ +ready/m)
    const pid = await site.on(0, 'systemctl show -p MainPID --value agora@buyers')
    const status = await site.on(0, `cat /proc/${pid}/status`)
    expect(status).toMatch(/CapBnd:\s+0+\n.*NoNewPrivs:\s+1\nSeccomp:\s+2/s)
    const paths = ['', '/data', '/environment', '/project/agora'].map((one) => home + one)
    const writable = `for path in ${paths.join(' ')} /etc /home/${operator}; do
      [ ! -w $path ] || echo $path; done`
    const asService = `sudo nsenter -m -t ${pid} /sbin/runuser -u agora-service -- sh`
    expect(await site.on(0, asService, writable)).toBe(`${home}/data`)
  })

  const added =
    (...lines: string[]) =>
    () => [...site.settings, ...lines]
  const withoutTls = () => site.settings.filter((line) => !tlsSettings.includes(line))
  const secret = 'CLUSTER_SECRET=another-secret-0123456789'
  it.each([
    ['CURRENCY=EUR', added('CURRENCY=EUR'), 'has prices in USD, and CURRENCY is EUR'],
    ['a new CLUSTER_SECRET', added(secret), 'was made with another CLUSTER_SECRET'],
    ['a new secret without a stop', added(secret, 'CLUSTER_SECRET_CHANGED=yes'), 'HOSTS stop'],
    ['a file without its TLS lines', withoutTls, 'TLS cannot be switched on or off'],
    ['a file that is missing', added('SCREENING_RULES=/etc/rules.yaml'), '/etc/rules.yaml'],
  ])('refuses %s, and changes no host', async (_, settings, reason) => {
    const before = await site.onAll(fingerprint)
    const { code, said } = await deploy(settings())
    expect(await site.onAll(fingerprint), said).toEqual(before)
    expect({ code, said }).toEqual({ code: 1, said: expect.stringContaining(reason) })
  })

  it('stops at the first host that a setting breaks, and the former file undoes it', async () => {
    // No check can know that it ends the buyer servers and the products replicas.
    const hook = 'if (/buyer.server|db-products/.test(process.argv[1])) process.exit(1)'
    await site.onAll(`echo '${hook}' >hook.cjs`)
    const before = await site.onAll(fingerprint)
    const { code, said } = await deploy(
      added(`NODE_OPTIONS=--require=/home/${operator}/hook.cjs`)(),
    )
    expect({ code, said }).toEqual({ code: 1, said: expect.stringContaining('deploy the former') })
    const after = await site.onAll(fingerprint)
    expect(
      after.filter((one, host) => one !== before[host]),
      said,
    ).toHaveLength(1)

    succeeds(await deploy())
    expect(await site.onAll(`sudo grep -c NODE_OPTIONS ${home}/environment || true`)).toEqual([
      '0',
      '0',
      '0',
    ])
    await expectOpen()
  })

  it('has a host come back from a reboot by itself', async () => {
    await site.hosts.reboot(0)
    await expectOpen()
    succeeds(await site.run('new', 'status.sh'))
  })

  it('replaces a dead host, and warns of the proxy that it had', async () => {
    await site.hosts.kill(2)
    await site.boot(3)
    site.layout.set(3, site.layout.get(2) ?? '').delete(2)
    const replaced = await deploy(added(`TRUSTED_PROXIES=${site.hosts.addresses[2]}`)())
    succeeds(replaced)
    expect(replaced.said).toContain(`names ${site.hosts.addresses[2]}, which leaves`)
    await expectOpen()
  })

  it('has lost no purchase, and made none twice', async () => {
    trade.child.stdin?.end()
    const ended = await trade.ended
    succeeds(ended)
    const verdict: Verdict = JSON.parse(ended.said.trim().split('\n').at(-1) ?? '')
    const { bought, refused, slowestMs } = verdict
    expect(verdict).toMatchObject({ ordered: bought, unitsGone: bought.length })
    expect(refused).toEqual([])
    await agora(3, 'audit')
    const counts = `${bought.length} purchases were made.`
    console.log(`${counts} The slowest call took ${Math.round(slowestMs)} ms.`)
  })

  it('changes the secret on purpose, after a stop', async () => {
    succeeds(await site.run('new', 'deploy.sh stop'))
    site.settings.push(secret)
    expect((await deploy()).said).toContain('was made with another CLUSTER_SECRET')
    succeeds(await deploy(added('CLUSTER_SECRET_CHANGED=yes')()))
    succeeds(await deploy())
    await agora(0, 'audit')
  })

  it('restores a backup as the guide says', async () => {
    // The operator's job names a private folder, and then reads the file.
    const backup = `/home/${operator}/private/monday.gz`
    await site.on(3, `mkdir -m 700 /home/${operator}/private`)
    await agora(3, `backup ${backup} && gzip -t ${backup}`)
    await site.on(3, `sudo test -e ${home}/data/keep-secret`)
    succeeds(await site.run('new', 'deploy.sh stop'))
    await site.onAll(`${home}/agora down --purge`)
    succeeds(await deploy())
    await agora(3, `restore ${backup}`)
    succeeds(await site.run('new', 'status.sh'))
  })
})
