/** The mails about an account: its links, its standing, and an item of its that was hidden. */
import { isGeneratedUsername, type LinkKind } from '../../../common/office/mail.ts'
import { linkLastsMs, linkPaths, linkToken } from '../../../roles/server/accounts/link-tokens.ts'
import { type Content, isolated, type Occasion, quotes, says, summaryOf } from './content.ts'

function linkPath(kind: LinkKind, { mail, config }: Occasion): string {
  const link = {
    role: mail.role === 'seller' ? 'SELLER' : 'BUYER',
    accountId: mail.accountId,
    stamp: mail.about,
    expiresAtMs: Date.now() + linkLastsMs[kind],
  } as const
  return `${linkPaths[kind]}#token=${linkToken(kind, link, config.clusterSecret)}`
}

function lifetimeOf(kind: LinkKind): string {
  const hours = linkLastsMs[kind] / 3_600_000
  return `The link works once, for ${hours === 1 ? 'an hour' : `${hours} hours`}.`
}

/** In quotes, after a space. Empty for a generated one, which would mean nothing to its holder. */
export const quotedUsername = (username: string): string =>
  isGeneratedUsername(username) ? '' : ` “${isolated(username)}”`

/** Anybody can have this sent to a stranger. So it has no word of theirs, not even a name. */
export function confirmMail(occasion: Occasion): Content {
  const { market, mail } = occasion
  return {
    subject: `Confirm your email address at ${market}`,
    heading: 'Confirm your email address',
    blocks: [
      says(`Someone entered this address for a ${mail.role} account at ${market}.`),
      says(`If that was you, please confirm it. ${lifetimeOf('confirm')}`),
    ],
    link: { label: 'Confirm email address', path: linkPath('confirm', occasion) },
    footer: 'If it was not you, ignore this email. The account cannot use your address then.',
  }
}

/** One address may get the links of several accounts. */
async function whichAccount(occasion: Occasion): Promise<string> {
  const { mail, username, isUnconfirmed, groups, deadline } = occasion
  if (isUnconfirmed) return 'an account that has ordered with this address, but never confirmed it'
  if (mail.role === 'seller' || !isGeneratedUsername(username)) {
    return `your ${mail.role} account${quotedUsername(username)}`
  }
  const key = { context: {}, role: 'BUYER', id: mail.accountId } as const
  const { account } = await groups.customers.getAccount(key, { deadline })
  const [day, time] = new Date(account?.createdAtMs ?? 0).toISOString().split('T')
  return `the account that was created on ${day} at ${time?.slice(0, 5)} UTC`
}

const NEEDS_DIGITS =
  'You need the last four digits of a card that has paid for one of its orders. Without one, ask the marketplace to give you the account back.'

export async function resetMail(occasion: Occasion): Promise<Content> {
  const { market, isUnconfirmed } = occasion
  const account = await whichAccount(occasion)
  return {
    subject: `Reset your password at ${market}`,
    heading: 'Choose a new password',
    blocks: [
      says(`Someone asked to reset the password of ${account}.`),
      says(`${lifetimeOf('reset')} A new password logs you out on all devices.`),
      ...(isUnconfirmed ? [says(NEEDS_DIGITS)] : []),
    ],
    link: { label: 'Choose a new password', path: linkPath('reset', occasion) },
    footer: 'If it was not you, ignore this email. Your password stays as it is.',
  }
}

export function standingMail({ market, mail, username }: Occasion): Content {
  const trade = mail.role === 'seller' ? 'sell' : 'buy'
  const standings: Readonly<Record<string, readonly [state: string, effect: string]>> = {
    active: ['is active', `can ${trade} from now on.`],
    suspended: ['is suspended', `cannot ${trade} for now. You can still finish its open orders.`],
    unapproved: ['is awaiting approval', `can ${trade} once the marketplace has approved it.`],
    refused: [
      'was not approved',
      'cannot sell, because the marketplace has declined your application. You can change your shop and ask the marketplace to look again, or delete the account.',
    ],
  }
  const standing = standings[mail.about]
  if (standing === undefined) throw new Error(`There is no standing "${mail.about}"`)
  const [state, effect] = standing
  return {
    subject: `Your account at ${market} ${state}`,
    heading: `Your account ${state}`,
    blocks: [
      says(`Your account${quotedUsername(username)} ${effect}`),
      ...quotes('The marketplace says', mail.text),
    ],
    link: { label: 'View your account', path: '/account' },
  }
}

export async function hiddenMail({ market, mail, groups, deadline }: Occasion): Promise<Content> {
  const wanted = { context: {}, ids: [mail.about], sellerId: mail.accountId }
  const { items } = await groups.products.getItems(wanted, { deadline })
  // It may have been removed since.
  const name = items[0]?.name ?? `Item ${mail.about}`
  return {
    subject: `Your product is hidden: ${summaryOf([{ name }])}`,
    heading: 'One of your products is hidden',
    blocks: [
      { kind: 'rows', rows: [{ label: isolated(name), value: `item ${mail.about}` }] },
      says(`${market} has removed it from the shop. You can still finish its open orders.`),
      ...quotes('The marketplace says', mail.text),
    ],
    link: { label: 'View product', path: `/items/${mail.about}` },
  }
}
