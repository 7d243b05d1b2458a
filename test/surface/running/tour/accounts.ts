/** Accounts, sessions and e-mail addresses. Both roles have an account `ada`. */
import type { Output, Run } from '../shell.ts'
import type { Scene } from './scene.ts'

export async function accounts({ file, password }: Scene, role: Run): Promise<void> {
  await role('create-account', 'ada', '--name', 'Ada', ...password)
  await role('login', 'ada', ...password)
  await role('login', 'ada', ...password)
  await role('whoami')
  const { items = [] } = await role('sessions')
  await role('end-session', items.find(({ current }: Output) => !current)?.id)
  await role('end-other-sessions')
  await role('change-password', ...password, '--new-password-file', file('new', 'another password'))
  await role('categories')
}

/** It ends with the usual password. */
export async function email(scene: Scene, name: 'seller' | 'buyer'): Promise<void> {
  const { shell, agora, file, password, [name]: role } = scene
  const to = `${name}@example.com`
  const linkIn = async (subject: string): Promise<string[]> => {
    const isWanted = ({ mail }: Output) => mail?.to === to && mail.subject.includes(subject)
    await shell.until(
      () => agora('mail outbox'),
      ({ items }) => items.some(isWanted),
    )
    const { mail } = await agora('mail show')
    return ['--link-file', file('link', /http\S+#token=\S+/.exec(mail?.text)?.[0] ?? '')]
  }
  await role('set-email', to, '--password-file', file('new'))
  await role('email')
  await role('confirm-email', ...(await linkIn('Confirm')))
  await role('forgot-password', 'ada')
  await role('reset-password', ...(await linkIn('Reset')), '--new-password-file', file('password'))
  await role('login', 'ada', ...password)
}

export async function deletion({ file, password }: Scene, role: Run): Promise<void> {
  await role('download-data', file('data.json'))
  await role('logout')
  await role('create-account', 'cy', ...password)
  await role('set-email', 'cy@example.com', ...password)
  await role('remove-email', ...password)
  await role('delete-account', '--yes', ...password)
  await role('login', 'ada', ...password)
}
