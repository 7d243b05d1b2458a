/** The mails about a seller's bank account and payouts. Of an account, they show only its ending. */
import { assert } from '../../../common/assert.ts'
import { parsePayoutId } from '../../../common/ledger/payouts.ts'
import type { Payout__Output } from '../../../db-products/api.ts'
import { amountText, type Content, isolated, type Occasion, quotes, says } from './content.ts'

const toBalance = { label: 'View your balance', path: '/balance' } as const
const toBankAccount = { label: 'Check your bank account', path: '/balance/details' } as const

export function bankMail({ market, mail, username }: Occasion): Content {
  return {
    subject: `Your bank account at ${market} has changed`,
    heading: 'Your payouts go to a new account',
    blocks: [
      says(
        `Someone entered a bank account ending in ${mail.about} for “${isolated(username)}”, with your password.`,
      ),
      ...(mail.number > 0 ? [says(`Payouts to it wait for ${mail.number} days.`)] : []),
      says(`If it was not you, change your password and the account now, and tell ${market}.`),
    ],
    link: toBankAccount,
  }
}

async function payoutOf({ mail, groups, deadline }: Occasion): Promise<Payout__Output> {
  const key = parsePayoutId(mail.about)
  assert(key !== undefined, 'the mail is about a payout')
  const wanted = { context: {}, ...key, limit: 1 }
  const [payout] = (await groups.products.listPayoutsForMail(wanted, { deadline })).payouts
  assert(payout !== undefined, 'a payout is never removed')
  return payout
}

const amountOf = ({ amount }: Payout__Output, occasion: Occasion): string =>
  amountText({ amount, currency: occasion.config.currency }, occasion)

/** A payout that was entered after a restore has no account. */
const accountOf = ({ bank }: Payout__Output): string =>
  bank ? `your bank account ending in ${bank.number.slice(-4)}` : 'your bank account'

export async function payoutMail(occasion: Occasion): Promise<Content | undefined> {
  const payout = await payoutOf(occasion)
  // That has a mail of its own, which may arrive first.
  if (payout.state === 'bounced') return undefined
  const amount = amountOf(payout, occasion)
  const rows = [
    { label: 'Payout', value: payout.id },
    { label: 'Bank reference', value: isolated(payout.reference) },
  ]
  return {
    subject: `Your payout of ${amount}`,
    heading: 'Your payout is on its way',
    blocks: [
      says(`We have sent ${amount} to ${accountOf(payout)}. Banks may take a few days.`),
      { kind: 'rows', rows },
    ],
    link: toBalance,
  }
}

export async function bounceMail(occasion: Occasion): Promise<Content> {
  const payout = await payoutOf(occasion)
  const amount = amountOf(payout, occasion)
  return {
    subject: `Your payout of ${amount} was returned`,
    heading: 'A payout was returned',
    blocks: [
      says(`The bank could not pay ${amount} to ${accountOf(payout)} (payout ${payout.id}).`),
      ...quotes('The marketplace says', payout.reason),
      says('The money is available in your balance again.'),
      says(
        'Enter your bank account again, unless you have changed it since. Payouts wait for that.',
      ),
    ],
    link: toBankAccount,
  }
}
