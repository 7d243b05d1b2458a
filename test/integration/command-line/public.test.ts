/** What a public marketplace refuses. test/system/deploy/opening.test.ts shows it at work. */
import * as fs from 'node:fs'
import { describe, expect, it } from 'vitest'
import { newKey } from '../../../operations/backup/sealed/keys.ts'
import { ClusterDirectory } from '../../../operations/cluster/directory.ts'
import { renewPlace } from '../../../operations/cluster/directory/place.ts'
import { markPublic } from '../../../operations/cluster/directory/public-mark.ts'
import { markRehearsal } from '../../../operations/cluster/directory/rehearsal.ts'
import { markRestore } from '../../../operations/cluster/directory/unfinished-restore.ts'
import { openMailbox } from '../../../integrations/mail/testing/mail-server.ts'
import { firstPort } from '../../../platform/testing/ports.ts'
import { emptyMachine } from './empty-machine.ts'

const machine = emptyMachine()
const at = (...names: string[]): string => machine.path('agora', ...names)
const live = (...names: string[]): string => at('.agora-live', ...names)

/** What matters here of a `.env` that the `init` of 0.5.0 has written. */
const stored = `SHOP_NAME=Souk
SHOP_URLS=https://shop.example
TRUSTED_PROXIES=loopback
DATA_DIR=.agora-live
`
const init = `init --name Souk --currency EUR --shop shop.example --base-port ${firstPort}`

/** Undefined: without a `.env`. */
function installed(dotEnv?: string) {
  const program = machine.configure(dotEnv ?? '')
  if (dotEnv === undefined) fs.rmSync(at('.env'))
  return (line: string, input = '') => machine.agora(line, { program, input })
}

function leaveData(): void {
  const directory = new ClusterDirectory(live())
  directory.create()
  directory.writeRecord({ supervisorPid: 0, startedAtUnixMs: 0, environment: {}, processes: [] })
  fs.mkdirSync(live('payment'))
  fs.writeFileSync(live('payment', 'ledger.jsonl'), '')
}

const saying = (code: number, text: string | RegExp) => ({
  code,
  stderr: typeof text === 'string' ? expect.stringContaining(text) : expect.stringMatching(text),
})

it('a copy of its data directory does not start [Y22]', async () => {
  const agora = installed(stored.replace('.agora-live', 'copy'))
  leaveData()
  renewPlace(new ClusterDirectory(live()))
  fs.cpSync(live(), at('copy'), { recursive: true })
  const refusal = saying(2, /copied or moved here.*confirm-move.*after-restore.*rehearse/s)
  expect(await agora('up')).toMatchObject(refusal)
})

it('a rehearsal does not take its ports [Y22]', async () => {
  const agora = installed(`${stored}BUYER_SERVERS=127.0.0.1:${firstPort + 20}\n`)
  leaveData()
  markRehearsal(new ClusterDirectory(live()), {})
  const refusal = saying(1, 'is a port of the real marketplace')
  expect(await agora(`up --base-port ${firstPort}`)).toMatchObject(refusal)
})

describe('without its data', () => {
  const refusal = saying(2, /mount that disk.*agora restore.*Nothing was started/s)

  it.each(['up', 'start-server-group customers'])('%s founds nothing', async (start) => {
    const agora = installed(stored)
    expect(await agora(start)).toMatchObject(refusal)
    expect(fs.existsSync(live())).toBe(false)
    fs.mkdirSync(live('lost+found'), { recursive: true })
    expect(await agora(start)).toMatchObject(refusal)
    expect(fs.readdirSync(live())).toEqual(['lost+found'])
  })

  it('init --from-env founds nothing either', async () => {
    expect(await installed(stored)('init --from-env')).toMatchObject(saying(2, 'mount that disk'))
    expect(fs.existsSync(live())).toBe(false)
  })

  it('the operator gets one email, however often the service tries', async () => {
    const mailbox = await openMailbox()
    try {
      const environment = {
        PUBLIC: 'yes',
        SMTP_URL: mailbox.url,
        MAIL_FROM: 'shop@example.com',
        OPERATOR_EMAIL: 'ann@example.com',
        RUNTIME_DIRECTORY: machine.path('home'),
      }
      for (const _ of [1, 2])
        expect(await machine.agora('up', { environment })).toMatchObject(refusal)
      expect(mailbox.mails.map(({ parsed }) => parsed.text)).toEqual([
        expect.stringContaining('would open an empty shop'),
      ])
    } finally {
      await mailbox.close()
    }
  })

  it('what an earlier accident has left in the mount point is refused', async () => {
    const agora = installed(stored)
    leaveData()
    expect(await agora('init --from-env')).toMatchObject({ code: 0 })
    fs.renameSync(live(), at('disk'))
    leaveData()
    expect(await agora('up')).toMatchObject(saying(2, 'has data, but is not marked'))
  })

  it('a further machine is accepted by the name of the marketplace', async () => {
    const agora = installed(`${stored}PUBLIC=yes\n`)
    expect(await agora('accept-data-dir')).toMatchObject(saying(2, /EMPTY shop.*--confirm/s))
    expect(await agora('accept-data-dir --confirm Souk')).toMatchObject({ code: 0 })
    // There are no portals, so it starts nothing.
    expect(await agora('start-server-group portals')).toMatchObject(saying(2, 'No portals address'))
  })
})

describe('commands for trying things', () => {
  const refusal = saying(2, 'Souk is a public marketplace')

  it.each(['seed', 'up --seed', 'up --consortium 2', 'down --purge', 'wipe products-0'])(
    '%s is refused',
    async (line) => {
      const agora = installed(`${stored}CLUSTER_SECRET=${'s'.repeat(43)}\n`)
      leaveData()
      const before = fs.readdirSync(live(), { recursive: true })
      expect(await agora(line)).toMatchObject(refusal)
      expect(fs.readdirSync(live(), { recursive: true })).toEqual(before)
    },
  )

  it('the data directory knows it without the .env, and a purge needs the right name', async () => {
    const agora = installed()
    expect(await agora(`${init} --data-dir data`)).toMatchObject({ code: 0 })
    const directory = new ClusterDirectory(machine.path('here', 'data'))
    directory.secret()
    fs.rmSync(at('.env'))
    for (const line of ['seed', 'down --purge', 'restart --wipe products-0', 'bench']) {
      expect((await agora(`${line} --data-dir data`)).stderr).toContain('Souk is a public')
    }
    const purge = 'down --purge --data-dir data --confirm'
    expect(await agora(`${purge} yes`)).toMatchObject(saying(2, 'Nothing was changed'))
    expect(directory.exists()).toBe(true)
    expect(await agora(`${purge} Souk`)).toMatchObject({ code: 0 })
    expect(fs.existsSync(directory.path)).toBe(false)
  })

  it('a rehearsal and a half-finished restore are deleted without a question', async () => {
    const agora = installed(`${stored}PUBLIC=yes\n`)
    const copy = new ClusterDirectory(machine.path('here', 'copy'))
    markPublic(copy, { name: 'Souk' })
    markRehearsal(copy, {})
    markRestore(new ClusterDirectory(live()), { backup: 'monday', backupId: '1', decided: null })
    for (const flag of [' --data-dir copy', '']) {
      expect(await agora(`down --purge${flag}`)).toMatchObject({ code: 0 })
    }
  })
})

it('init is finished only when the backup key is gone from here, and comes back', async () => {
  const agora = installed()
  const unfinished = 'init is not finished'
  expect(await agora(`${init} --backups backups`)).toMatchObject(saying(5, unfinished))
  const key = fs.readFileSync(at('agora-backup.key'), 'utf8')
  expect(await agora('init --finish', key)).toMatchObject(saying(2, 'Once it is saved elsewhere'))
  fs.renameSync(at('agora-backup.key'), machine.path('here', 'moved.key'))
  const fromHere = `'${process.execPath}' ../agora/dist/launcher/main.js init --finish <moved.key`
  expect(await machine.shell(fromHere)).toMatchObject(saying(2, 'on the disk of this machine'))
  const { text: other } = await newKey()
  expect(await agora('init --finish', other)).toMatchObject(saying(2, 'another key'))
  for (const line of ['up', 'accept-data-dir --confirm Souk', init]) {
    expect((await agora(line)).stderr).toContain(unfinished)
  }
  const finished = await agora('init --finish', key)
  expect(finished).toMatchObject({ code: 0, stdout: expect.stringContaining('systemctl enable') })
  expect(await agora('start-server-group portals')).toMatchObject(saying(2, 'No portals address'))
})
