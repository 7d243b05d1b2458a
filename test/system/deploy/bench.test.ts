/** run-bench.sh over real ssh and systemd. The hosts have no logins to each other. */
import type { ChildProcess } from 'node:child_process'
import { afterAll, beforeAll, describe, expect, it, onTestFinished } from 'vitest'
import { generousLimits } from '../../../operations/cluster/generous-limits.ts'
import { linux, needs, root } from '../../../platform/testing/needs.ts'
import { seldom, until } from '../../../platform/until.ts'
import { latestRelease } from '../../releases.ts'
import { history } from '../upgrade/release.ts'
import { type Ran, ran } from './hosts.ts'
import { missingForImage } from './image.ts'
import { home, Site } from './site.ts'

const lacks = needs(linux, root, missingForImage(), history(latestRelease.commit))
const client = 3
const brief = '--clients 1 --repeat 1 --warm-up 1'

describe('run-bench.sh failures, on hosts with ssh and systemd', lacks, () => {
  let site: Site

  const bench = (words: string): Promise<Ran> =>
    site.run('new', `run-bench.sh failures ${brief} ${words}`)
  const heldDown = async (): Promise<string[]> => {
    const lists = await site.onAll(`sudo ls ${home}/data/drills 2>/dev/null || true`)
    return lists.join('\n').match(/\S+/g) ?? []
  }
  /** The supervisors log each death. */
  const deaths = async (): Promise<string[]> => {
    const logs = await site.onAll(`cat ${home}/{sellers,buyers,products}.log 2>/dev/null || true`)
    return logs.join('\n').match(/\w+(?=-\d+ is down \(SIGKILL\))/g) ?? []
  }

  async function expectWhole(): Promise<void> {
    await until(async () => (await heldDown()).length === 0, 'all are released', seldom)
    await site.on(client, `${home}/agora status --wait 300`)
    const hasEnded = async (): Promise<boolean> =>
      (await site.onAll(`pgrep -f 'main.js [b]ench' || true`)).join('') === ''
    await until(hasEnded, 'nothing of the benchmark runs', seldom)
  }

  /** Resolves when two servers are down, for an hour. Like a job of a shell, it is a group. */
  async function startLongRun(): Promise<{ child: ChildProcess; ended: Promise<Ran> }> {
    const words = `hosts failures ${brief} --fail servers --seconds 3600`.split(' ')
    const child = site.hosts.spawn(['setsid', 'new/deploy/cloudlab/run-bench.sh', ...words])
    const ended = ran(child)
    onTestFinished(() => void child.kill())
    await until(async () => (await heldDown()).length === 2, 'two servers are down', seldom)
    return { child, ended }
  }

  beforeAll(async () => {
    site = new Site()
    site.layout.set(0, `${site.layout.get(0)} seller-1`).set(client, 'client')
    site.settings.push(...Object.entries(generousLimits).map((setting) => setting.join('=')))
    await site.prepare()
    await site.build('new')
    const { code, said } = await site.run('new', 'deploy.sh')
    expect(code, said).toBe(0)
  })
  afterAll(() => site?.hosts.remove())

  it('measures the four conditions, and brings the victims back', async () => {
    const { code, said } = await bench('--seconds 5')
    expect(code, said).toBe(0)
    console.log(said)
    for (const name of ['no failure', 'two servers fail', 'a follower fails', 'the leader fails']) {
      expect(said).toMatch(new RegExp(`^\\| 1\\+1, ${name} \\| 1 \\| .* \\| 0 \\|$`, 'm'))
    }
    expect(said).not.toMatch(/^@/m)
    expect((await deaths()).toSorted()).toEqual(['buyer', 'products', 'products', 'seller'])
    expect(await heldDown()).toEqual([])
    await expectWhole()
  })

  it.each([
    ['Ctrl-C', (pid: number) => process.kill(-pid, 'SIGINT')],
    ['the death of the script', (pid: number) => process.kill(pid, 'SIGKILL')],
  ])('brings the victims back after %s', async (_, interrupt) => {
    const { child, ended } = await startLongRun()
    interrupt(Number(child.pid))
    await ended
    await expectWhole()
  })

  it('brings the victims back after the death of the clients', async () => {
    const { ended } = await startLongRun()
    const pid = await site.on(client, `pgrep -f 'main.js [b]ench failures'`)
    await site.on(client, `sudo kill -9 ${pid}`)
    expect((await ended).code).not.toBe(0)
    await expectWhole()
  })

  it('kills nobody while a process is missing', async () => {
    await site.on(1, `${home}/agora kill products-1`)
    const before = await deaths()
    const { code, said } = await bench('--fail leader')
    expect({ code, said }).toEqual({ code: 1, said: expect.stringContaining('Nobody was killed') })
    expect(await deaths()).toEqual(before)
    await site.on(1, `${home}/agora restart products-1`)
    await expectWhole()
  })

  const oneSeller = () => `SELLER_SERVERS=${site.hosts.addresses[1]}:5000`
  it.each([
    ['the machine of the clients is public', [client], () => 'PUBLIC=yes', 'is a public market'],
    ['the machine of a victim is public', [0, 1, 2], () => 'PUBLIC=yes', 'is a public market'],
    ['there is one seller server', [client], oneSeller, 'needs 2 seller servers'],
  ])('kills nobody if %s', async (_, hosts, setting, reason) => {
    const onThese = (command: string) => Promise.all(hosts.map((host) => site.on(host, command)))
    const before = await deaths()
    await onThese(`echo ${setting()} | sudo tee -a ${home}/environment`)
    const { code, said } = await bench('--fail servers')
    await onThese(`sudo sed -i '$d' ${home}/environment`)
    expect({ code, said }).toEqual({ code: 1, said: expect.stringContaining(reason) })
    expect(await deaths()).toEqual(before)
  })
})
