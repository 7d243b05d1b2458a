/** E-mail addresses, and what a mail can be about. */

/** RFC 5321, 4.5.3.1. */
export const EMAIL_LENGTH_MAX = 254

const atom = "[a-z0-9!#$%&'*+/=?^_`{|}~-]+"
const label = '[a-z0-9](?:[a-z0-9-]{0,61}[a-z0-9])?'
const email = new RegExp(`^(?=[^@]{1,64}@)${atom}(?:\\.${atom})*@(?:${label}\\.)+${label}$`, 'i')

/** One plain address in ASCII, without a name, a comment or quotes. So it is safe in a header. */
export function isEmail(text: string): boolean {
  return text.length <= EMAIL_LENGTH_MAX && email.test(text)
}

/** The same for all spellings that may reach one mailbox. Only for limits. */
export function mailboxOf(address: string): string {
  const [local = '', domain = ''] = address.toLowerCase().split('@')
  return `${local.replace(/\+.*/, '').replaceAll('.', '')}@${domain}`
}

/** A buyer who logs in with a code gets a username that nobody has to know. */
export const generatedUsername = (hex: string): string => `buyer-${hex.slice(0, 16)}`

export const isGeneratedUsername = (username: string): boolean =>
  /^buyer-[0-9a-f]{16}$/.test(username)

/** The name of such a buyer, who has given none. */
export const UNNAMED_BUYER = 'Customer'

export const CONFIRMATION_NEEDS_PASSWORD =
  'Confirming this address needs the password of the account that has signed up with it'

export type LinkKind = 'confirm' | 'reset'

/** What somebody with a stolen password would change. The mails of the kind `notice` tell it. */
export type AccountChange = 'address_asked' | 'address' | 'address_removed' | 'password' | 'bank'

/** For so long, an address that was replaced or removed still gets the account's notices. */
export const FORMER_ADDRESS_DAYS = 30
/** The former addresses of an account have the numbers from 1. */
export const formerAddressNumbers: readonly number[] = [1, 2, 3]

/** An account's first address also gets what became due so long before it was confirmed. */
export const BEFORE_CONFIRMATION_MS = 3_600_000

/**
 * | kind         | for    | about       | also                                  |
 * | ------------ | ------ | ----------- | ------------------------------------- |
 * | confirm      | both   | the stamp   |                                       |
 * | reset        | both   | the stamp   |                                       |
 * | notice       | both   | the change  | number: of a former address, or 0     |
 * | standing     | both   | the new one | text: the reason                      |
 * | purchase     | buyer  | its id      |                                       |
 * | failure      | buyer  | a purchase  |                                       |
 * | refund       | buyer  | its id      |                                       |
 * | shipment     | buyer  | the order   | number: of the shipment, from 1       |
 * | cancellation | both   | the order   | lines, by, text; number 1: was paid   |
 * | cancelRequest | both  | the order   | text: asked, unanswered or declined   |
 * | order        | seller | the order   |                                       |
 * | return       | both   | the order   | number: of the return, from 1         |
 * | withdrawal   | buyer  | the order   | number: of the withdrawal, from 1     |
 * | claim        | both   | the order   | number, text: its stage, by, amount   |
 * | reminder     | seller | the order   | number: of the return, if it is one  |
 * | repayment    | seller | the order   | text: what the operator has granted   |
 * | unrefunded   | both   | the order   | text: its total, by: how it was repaid |
 * | dispute      | seller | the order   | text: its state, by: who bears it     |
 * | tracking     | buyer  | the order   | number: of the shipment               |
 * | ready        | buyer  | the order   |                                       |
 * | pickup       | both   | the order   | text: the PickupEvent, lines: ended   |
 * | hidden       | seller | the item    | text: the reason                      |
 * | bank         | seller | its ending  | number: the days that payouts wait    |
 * | payout       | seller | its id      |                                       |
 * | bounce       | seller | the payout  |                                       |
 */
export type MailKind =
  | LinkKind
  | 'notice'
  | 'standing'
  | 'purchase'
  | 'failure'
  | 'refund'
  | 'shipment'
  | 'cancellation'
  | 'cancelRequest'
  | 'order'
  | 'return'
  | 'withdrawal'
  | 'claim'
  | 'reminder'
  | 'repayment'
  | 'unrefunded'
  | 'dispute'
  | 'tracking'
  | 'ready'
  | 'pickup'
  | 'hidden'
  | 'bank'
  | 'payout'
  | 'bounce'

const aboutAccount: readonly string[] = ['confirm', 'reset', 'notice', 'standing']

/** For a buyer's mail. The others are about the account itself. */
export const isAboutOrder = (kind: string): boolean => !aboutAccount.includes(kind)

/** It has only what the sender could not look up later. */
export type MailCause = {
  readonly kind: MailKind
  readonly about: string
  readonly number?: number
  readonly lines?: readonly { readonly itemId: string; readonly quantity: number }[]
  readonly by?: string
  readonly text?: string
  /** The refund that follows a return's answer or a cancellation, in minor units. */
  readonly amount?: number
}
