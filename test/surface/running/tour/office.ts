/** What operators decide about items, accounts and the marketplace itself. */
import { dirname } from 'node:path'
import { buffer } from 'node:stream/consumers'
import { seal } from '../../../../operations/backup/sealed/archive.ts'
import { createKeyFile } from '../../../../operations/backup/sealed/keys.ts'
import { backupName } from '../../../../operations/backup/repository/names.ts'
import { openMailbox } from '../../../../integrations/mail/testing/mail-server.ts'
import { picture, reason, type Scene } from './scene.ts'

export async function settings({ shell, agora, seller, buyer, file }: Scene): Promise<void> {
  await agora('settings pages set', 'terms', file('terms', 'As is.'), '--title', 'Terms')
  await agora('settings logo', file('logo.png', picture))
  await agora('settings set', '--name', 'Hillside', '--colour', '#336699', '--category', '8=Toys')
  await agora('settings show')
  await agora('settings pages show', 'terms')
  for (const role of [seller, buyer]) {
    await shell.until(
      () => role('about'),
      ({ name }) => name === 'Hillside',
    )
    await role('about', 'terms')
  }
  await agora('settings pages remove', 'terms')
}

export async function moderation(scene: Scene, lamp: string): Promise<void> {
  const { agora, seller, buyer, password } = scene
  await buyer('report', lamp, 'It looks odd.')
  await agora('items reports')
  await agora('items show', lamp)
  await agora('overview')
  await agora('items dismiss', lamp)
  await agora('items hide', lamp, ...reason)
  await agora('items show', lamp)
  await agora('items list', '--hidden')
  await seller('item', lamp)
  await agora('items unhide', lamp)
  await agora('items clean-pictures')

  await agora('settings set', '--approve-sellers', 'yes')
  await seller('create-account', 'di', ...password)
  await agora('settings set', '--approve-sellers', 'no', '--require-setup', 'no')
  await agora('accounts waiting')
  await agora('accounts refuse', 'seller', 'di', ...reason)
  await agora('accounts reinstate', 'seller', 'di')
  await agora('accounts approve', 'seller', 'di')
  await seller('shop set', '--name', (await agora('accounts show', 'seller', 'ada')).account.name)
  await agora('accounts look-alikes')
  await agora('accounts accept-name', 'di', ...reason)
  await agora('accounts suspend', 'seller', 'di', ...reason)
  await seller('whoami')
  await agora('accounts list', 'seller')
  await agora('accounts find', 'ada')
  for (const role of ['seller', 'buyer']) await agora('accounts show', role, 'ada')
  await agora('accounts reinstate', 'seller', 'di')
  await seller('login', 'ada', ...password)
  await agora('accounts delete', 'seller', 'di', '--yes')
}

export async function operators({ agora, password }: Scene): Promise<void> {
  await agora('operators add', 'olga', ...password)
  await agora('operators list')
  await agora('operators password', 'olga', ...password)
  await agora('operators allow-totp', 'olga')
  await agora('operators reset-totp', 'olga')
  await agora('operators remove', 'olga')
  await agora('mail resend', '--all')
  await agora('record')
}

/** These need settings that the marketplace of the tour does not have. */
export async function duties({ shell, dataDir, file }: Scene): Promise<void> {
  const mailbox = await openMailbox()
  const mail = { ...mailbox.settings, OPERATOR_EMAIL: 'olga@example.com' }
  await shell
    .operator(
      dataDir,
      mail,
    )('mail test')
    .finally(() => mailbox.close())
  const { machineKey } = await createKeyFile(file('backup.key'))
  const [marketplace, takenAt] = ['0123456789ab', new Date().toISOString()]
  const about = { marketplace, takenAt, totals: {}, carried: { settings: {} } }
  const sealed = await buffer(seal(file('plain.gz', 'rows'), about, machineKey))
  const BACKUP_DIR = dirname(file(backupName(marketplace, takenAt), sealed))
  const words = ['restore', '--list', '--key', file('backup.key'), '--json']
  await shell.run('restore --list', words, undefined, { BACKUP_DIR })
}
