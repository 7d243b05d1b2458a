/**
 * Follows the manual on hosts with systemd and Caddy: from a clone to a purchase over HTTPS, back
 * from a destroyed disk, and from test money to a real payout.
 * Each test goes on with what the one before has left.
 */
import { once } from 'node:events'
import { readFileSync } from 'node:fs'
import { join } from 'node:path'
import { afterAll, beforeAll, beforeEach, describe, expect, it } from 'vitest'
import { assetPath } from '../../../platform/assets.ts'
import { shellWord } from '../../../platform/postgres/processes.ts'
import { linux, needs, program, root } from '../../../platform/testing/needs.ts'
import { eventually, seldom, until } from '../../../platform/until.ts'
import { checkoutIdOf } from '../../stripe/stand-in.ts'
import { commitWorkingTree } from '../package/folder.ts'
import { Hosts, ran } from './hosts.ts'
import { lent, missingForImage, operator } from './image.ts'
import { Outside } from './outside.ts'
import type { Books } from './shopping.ts'

const lacks = needs(linux, root, missingForImage(), program('weed'), program('curl'))

/** The commands in the code blocks of a guide, by block. */
function commandsIn(guide: string): string[][] {
  const text = readFileSync(assetPath(`docs/operating/${guide}`), 'utf8')
  return [...text.matchAll(/^```(sh|console)\n(.*?)\n```/gms)].map(([, kind, block = '']) => {
    const commands = kind === 'sh' ? block.split('\n') : (block.match(/(?<=^\$ ).*/gm) ?? [])
    return commands.map((line) => line.replace(/\s+# .*/, ''))
  })
}

const [[init = ''] = [], install = [], [addOperator = '', ...makeItYours] = [], script = []] =
  commandsIn('opening.md')

function commandIn(guide: string, beginning: string): string {
  const commands = commandsIn(guide).flat()
  const found = commands.find((command) => command.startsWith(beginning))
  if (found === undefined) throw new Error(`${guide} lacks the command ${beginning}`)
  return found
}

const installCommandsIn = (said: string) => said.match(/(?<=^ +)sudo .*?(?=\r?$)/gm)

/** A user, whose folder tries the quoting of the unit. */
type Place = { readonly host: number; readonly shell: string; readonly folder: string }
const first: Place = { host: 0, shell: 'sh', folder: `/home/${operator}/100% mine` }
/** Root, as on many rented machines. */
const second: Place = { host: 1, shell: 'sudo -H sh', folder: '/root/agora' }
/** A script sets it up, with disks for the data and the backups. */
const third: Place = { host: 2, shell: 'sh', folder: `/home/${operator}/agora` }
const fstab = `/srv/disk /srv/data none bind,nofail 0 0
tmpfs /mnt/other-disk tmpfs nofail 0 0
`

type Answer = string | (() => Promise<string>)

const authority = '/var/lib/caddy/.local/share/caddy/pki/authorities/local/root.crt'
const email = 'bea@example.com'

describe('the guide to opening, on hosts with systemd and Caddy', lacks, () => {
  let hosts: Hosts
  let outside: Outside
  let itemId: string
  let keyFile: string
  /** The purchases that the store must have, some of them only in its changes. */
  let backedUp: string[]
  let hasFailed = false

  const inShell = ({ shell }: Place, command: string): string =>
    `${shell} -c ${shellWord(`PATH=${lent.node}/bin:$PATH; ${command}`)}`
  const inFolder = (place: Place, command: string): string =>
    inShell(place, `cd ${shellWord(place.folder)} && ${command}`)

  async function on(host: number, command: string, input?: string): Promise<string> {
    const { code, said } = await hosts.on(host, command, input)
    expect(code, `${command}\n${said}`).toBe(0)
    return said
  }
  const type = (place: Place, command: string, input?: string): Promise<string> =>
    on(place.host, inFolder(place, command), input)

  /** Types the command at a terminal, and each answer when its question appears. */
  async function talk(place: Place, command: string, answers: Record<string, Answer>) {
    const child = hosts.spawn([
      'ssh',
      '-tt',
      `${hosts.addresses[place.host]}`,
      inFolder(place, command),
    ])
    const open = Object.entries(answers)
    let seen = ''
    const ended = ran(child)
    child.stdout?.on('data', async (text: string) => {
      seen += text
      if (open[0] === undefined || !seen.includes(open[0][0])) return
      seen = ''
      const answer = open.shift()?.[1]
      child.stdin?.write(`${typeof answer === 'function' ? await answer() : answer}\r`)
    })
    const { code, said } = await ended
    expect([code, open], said).toEqual([0, []])
    return said
  }

  async function bootWithClone(place: Place): Promise<void> {
    await hosts.boot(place.host)
    const unpack = 'sudo mkdir /srv/agora && sudo tar -xC /srv/agora --no-same-owner'
    const copy = `tar -cC repository . | ssh ${hosts.addresses[place.host]} '${unpack}'`
    expect(await hosts.run(['sh', '-c', copy])).toMatchObject({ code: 0 })
    const clone = `git clone -q /srv/agora ${shellWord(place.folder)}`
    await on(place.host, inShell(place, `sudo chown -R $(id -u) /srv/agora && ${clone}`))
  }

  async function publish(place: Place): Promise<void> {
    // No public authority may be asked.
    expect(await type(place, 'cat Caddyfile')).toContain('tls internal')
    for (const command of install) await type(place, command)
    await eventually(async () => {
      outside.leadTo(place.host, await on(place.host, `sudo cat ${authority}`))
      for (const site of ['shop', 'desk']) await outside.curl(`https://${site}.example/livez`)
    })
  }

  /** Resolves with the id of the item. */
  async function admitSeller(place: Place): Promise<string> {
    await type(place, './agora status --wait 300')
    await outside.run('apply', 'EUR')
    await expect(outside.run('offer', 'EUR')).rejects.toThrow('ACCOUNT_RESTRICTED')
    await type(place, './agora accounts approve seller sam')
    return await outside.run('offer', 'EUR')
  }

  beforeAll(async () => {
    hosts = new Hosts(3)
    outside = new Outside(hosts)
    commitWorkingTree(join(hosts.folder, 'repository'))
    await Promise.all([hosts.prepare(), outside.start()])
    await bootWithClone(first)
  })
  afterAll(async () => {
    await outside?.stop()
    await hosts?.remove()
  })
  beforeEach(({ skip, onTestFailed }) => {
    skip(hasFailed, 'an earlier step has failed')
    onTestFailed(() => {
      hasFailed = true
    })
  })

  it('six commands lead from a clone to a purchase over HTTPS, and its mail arrives', async () => {
    expect([init, ...install].length).toBeLessThanOrEqual(6)
    const said = await talk(first, `${init} --local-authority`, {
      'Name of': "Ann's #1 Market",
      Currency: 'EUR',
      'of the shop': 'shop.example',
      "sellers' desk": 'desk.example',
      'How buyers pay': 'test',
      'Your commission': '5',
      'Mail server': outside.smtpUrl,
      Sender: '',
      'Your own address': 'ann@example.com',
      'Bucket URL': outside.bucket.BACKUP_S3_URL,
      Region: '',
      'Access key': outside.bucket.BACKUP_S3_ACCESS_KEY,
      'Secret key': outside.bucket.BACKUP_S3_SECRET_KEY,
      'From your copy': async () => {
        keyFile = await type(first, 'cat agora-backup.key && rm agora-backup.key')
        return /^AGE-.*/m.exec(keyFile)?.[0] ?? ''
      },
    })
    expect(installCommandsIn(said)).toEqual(install)
    expect(said).not.toContain('warning:')
    expect(said).not.toContain(outside.bucket.BACKUP_S3_SECRET_KEY)
    // As if she had brought it back for a rehearsal.
    await type(first, 'cat >agora-backup.key', keyFile)
    await publish(first)

    itemId = await admitSeller(first)
    await outside.run('signUp', email)
    const link = outside.mailbox.linkIn(await outside.mailbox.waitFor(email, 'Confirm'))
    expect(link).toMatch(/^https:\/\/shop\.example\//)
    await outside.run('confirm', /[\w.-]+$/.exec(link)?.[0] ?? '')
    await outside.run('buy', itemId)
    const { parsed } = await outside.mailbox.waitFor(email, /order|purchase/i)
    expect(parsed.from).toEqual({ name: "Ann's #1 Market", address: 'shop@shop.example' })
  })

  it('only the two sites are public, and Caddy keeps what it had', async () => {
    expect(await outside.curl('http://shop.example/a?b')).toMatch(
      /^Location: https:\/\/shop\.example\/a\?b/m,
    )
    expect(await outside.curl('https://shop.example/metrics')).toMatch(/^HTTP\S+ 404/)
    const open = await on(first.host, `ss -Hltn | awk '$4 !~ /^127\\./ { print $4 }'`)
    expect(new Set(open.match(/\d+$/gm))).toEqual(new Set(['22', '80', '443']))
    for (const command of install) await type(first, command)
    const caddyfile = await on(first.host, 'cat /etc/caddy/Caddyfile')
    expect(caddyfile).toContain('root * /usr/share/caddy')
    expect(caddyfile.match(/^import .*/gm)).toEqual(['import agora.caddy'])
  })

  it("the service is confined, and the operator's commands work as typed", async () => {
    const pid = (await on(first.host, 'systemctl show -p MainPID --value agora')).trim()
    const status = await on(first.host, `cat /proc/${pid}/status`)
    expect(status).toMatch(/CapBnd:\s+0+\n.*NoNewPrivs:\s+1\nSeccomp:\s+2/s)
    const look = `cd ${shellWord(first.folder)}
      for path in . .env agora .agora-live .. /etc; do [ ! -w $path ] || echo $path; done
      [ ! -r agora-backup.key ] || echo key`
    const asService = `sudo nsenter -m -t ${pid} /sbin/runuser -u ${operator} -- sh`
    expect(await on(first.host, asService, look)).toBe('.agora-live\n')

    const password = 'a long password of hers'
    await talk(first, addOperator, { assword: password, Repeat: password })
    for (const command of makeItYours) await type(first, command)
    expect(await type(first, './agora status --wait 300')).toMatch(/^buyer-1 +\S+ +\d+ +ready/m)
    await type(first, './agora doctor')
  })

  it('it runs the new code after git pull and a reboot', async () => {
    const change = `sed -i 's/Good things from/Fine things from/' common/office/settings.ts`
    const commit = 'git -c user.name=test -c user.email=test@example.com commit -qam new'
    await on(first.host, `cd /srv/agora && ${change} && ${commit}`)
    await type(first, 'git pull -q')
    await hosts.reboot(first.host)
    // The boot includes the build, which can take minutes on a busy machine.
    await hosts.on(first.host, 'systemctl is-system-running --wait')
    const isNew = async () =>
      (await outside.curl('https://shop.example/').catch(() => '')).includes('Fine things from')
    await until(isNew, 'the shop has the new headline', seldom)
    await outside.run('buy', itemId)
  })

  it('the host and its disk are destroyed under trade, during an upload', async () => {
    const trade = outside.spawn('keepBuying', itemId)
    const bought: string[] = []
    trade.stdout?.on('data', (text) => bought.push(...String(text).trim().split('\n')))
    const peopleBuy = async (): Promise<void> => {
      const before = bought.length
      await until(() => bought.length >= before + 5, 'people buy', seldom)
    }
    const stored = async (prefix = 'agora-') =>
      (await outside.seaweed.client.listObjects('/', prefix))?.length ?? 0
    await until(
      async () => Boolean(await stored()),
      'the service stores a backup by itself',
      seldom,
    )
    await peopleBuy()
    await type(first, './agora backup --now')
    await peopleBuy()

    const whole = await stored()
    const stall = outside.stallBackups()
    const backup = hosts.spawn([
      'ssh',
      `${hosts.addresses[0]}`,
      inFolder(first, './agora backup --now'),
    ])
    await until(stall.hasStalled, 'the upload has begun', seldom)
    await peopleBuy()
    backedUp = [...bought]
    // The next piece may have been cut before these purchases, but not the one after it.
    const pieces = (await stored('changes-')) + 2
    await until(async () => (await stored('changes-')) >= pieces, 'changes follow', seldom)
    await hosts.destroy(first.host)
    stall.end()
    for (const child of [trade, backup]) child.kill()
    expect(await stored()).toBe(whole)
  })

  it('on a new host, one command brings back the backup and its changes, and the shop sells', async () => {
    await bootWithClone(second)
    await type(second, 'cat >agora-backup.key', keyFile)
    const access = Object.entries(outside.bucket).map(([name, value]) => `${name}=${value}\n`)
    await type(second, 'cat >.env', access.join(''))
    const restore = commandIn('backup.md', './agora restore')
    const said = await talk(second, restore, { 'stopped for good?': 'y' })
    expect(installCommandsIn(said)).toEqual(install)
    expect(await type(second, 'stat -c %a .env')).toMatch(/^6[04]0$/m)
    await publish(second)

    const readBooks = async (): Promise<Books> => JSON.parse(await outside.run('books', itemId))
    let books = await readBooks()
    expect(books.purchases).toEqual(expect.arrayContaining(backedUp))
    // A purchase that was under way at the last cut holds its unit until a server has ended it.
    await eventually(async () => {
      books = await readBooks()
      expect(books.unitsGone).toBe(books.purchases.length)
    })
    expect(await outside.curl('https://shop.example/v1/marketplace')).toMatch(
      /"name":"Ann's #1 Market","colour":"#0b6e4f"/,
    )
    const mails = outside.mailbox.mails.length
    expect(books.purchases).not.toContain(await outside.run('buy', itemId))
    const isMailed = () => outside.mailbox.mails.slice(mails).some(({ to }) => to === email)
    await until(isMailed, 'the buyer gets a mail')
    expect(await type(second, './agora operators list')).toContain('ann')
    for (const words of ['audit', 'backup --now', 'doctor']) await type(second, `./agora ${words}`)
  })

  it('with a unit that is written again, the service stores backups in a folder', async () => {
    await type(second, "sed -i '/^BACKUP_S3_/d' .env && echo 'BACKUP_DIR=/srv/my backups' >>.env")
    await type(second, 'rm agora.service Caddyfile && ./agora init --from-env')
    await publish(second)
    await type(second, 'systemctl restart agora && ./agora status --wait 300')
    const isStored = async () => /^agora-.*\.age$/m.test(await type(second, "ls '/srv/my backups'"))
    await until(isStored, 'the service stores a backup', seldom)
    await hosts.kill(second.host)
  })

  it('a script opens a marketplace in test mode, on a disk of its own', async () => {
    await bootWithClone(third)
    await on(
      third.host,
      `sudo ln -s ${lent.node}/bin/* /usr/local/bin && sudo tee -a /etc/fstab`,
      fstab,
    )
    await on(third.host, `sudo install -d -o ${operator} /srv/disk /srv/data /mnt/other-disk`)
    await on(third.host, 'sudo systemctl daemon-reload && sudo mount -a')
    const own = `--data-dir /srv/data --desk desk.example --local-authority \
      --smtp-url ${outside.smtpUrl} --operator-email operator@example.com`
    const lines = script
      .join('\n')
      .replaceAll('ssh market', `ssh ${hosts.addresses[third.host]}`)
      .replace('--payments', `${own} --payments`)
    const { code, said } = await hosts.run(['sh', '-c', lines])
    expect([code, installCommandsIn(said)], said).toEqual([0, install])
    await type(third, 'echo PAYOUT_HOLD_DAYS=0 >>.env')
    await publish(third)

    itemId = await admitSeller(third)
    await outside.run('signUp', email)
    await outside.run('buy', itemId)
    await outside.run('shipAll', '')
    const early = await hosts.on(third.host, inFolder(third, './agora payouts run'))
    expect(early.said).toContain('test mode')
    expect(early.code).not.toBe(0)
  })

  it('after going live, only the second purchase is paid out', async () => {
    const { account, variables } = outside.stripe.live
    const live = { ...variables, STRIPE_API_URL: await outside.offerStripeTo(third.host) }
    const lines = Object.entries(live).map(([name, value]) => `${name}=${value}\n`)
    await type(third, "sed -i '/^PAYMENT_PROVIDER=/d' .env && cat >>.env", lines.join(''))
    for (const step of ['./agora restart', './agora go-live']) {
      await type(third, commandIn('stripe.md', step))
    }

    const buying = outside.spawn('buyTwoAtStripe', itemId)
    const ended = ran(buying)
    const [page] = await Promise.race([
      once(buying.stdout ?? buying, 'data'),
      ended.then(({ said }) => [said]),
    ])
    expect(account.pay(checkoutIdOf(page)), page).toBe(true)
    expect(await ended).toMatchObject({ code: 0 })
    await outside.run('shipAll', '')

    // Two lamps at 44.90, less 5 %. With the one from test mode, it would be 127.96.
    const paid = '1 payout of 85.31 EUR'
    const made = await type(third, commandIn('payouts.md', './agora payouts run'))
    expect(made).toContain(paid)
    const run = /Run (\w+)/.exec(made)?.[1] ?? ''
    for (const step of ['./agora payouts file', './agora payouts paid']) {
      const command = commandIn('payouts.md', step).replace('R3SSDPQ134', run)
      expect(await type(third, command)).toContain(paid)
    }
    expect(await type(third, `cat payouts-${run}.csv`)).toContain('85.31')
    await type(third, './agora audit')
  })

  it('a boot without the data disk opens no shop, and the operator gets an email', async () => {
    const books = await outside.run('books', itemId)
    await on(third.host, 'sudo systemctl stop agora && sudo umount /srv/data')
    // As if the data had been copied from here to the disk.
    await on(third.host, 'cp /srv/disk/public.json /srv/data')
    await on(third.host, 'sudo systemctl mask srv-data.mount')
    await hosts.reboot(third.host)
    const isTold = () =>
      outside.mailbox.mails.some(({ parsed }) => parsed.text?.includes('sudo mount /srv/data'))
    await until(isTold, 'the operator hears of the mount', seldom)
    expect(await on(third.host, 'ls /srv/data')).toBe('notices.json\npublic.json\n')
    expect(await outside.curl('https://shop.example/')).toMatch(/^HTTP\S+ 50[23]/)

    await on(third.host, 'sudo systemctl stop agora && sudo systemctl unmask srv-data.mount')
    await on(third.host, 'sudo systemctl start agora && findmnt /srv/data')
    await type(third, './agora status --wait 300')
    expect(await outside.run('books', itemId)).toBe(books)
    expect(await on(third.host, 'systemctl show -p OOMPolicy -p After agora')).toMatch(
      /OOMPolicy=continue.*mnt-other\\+x2ddisk\.mount/s,
    )
  })
})
