/**
 * Tells an account's addresses of a change that a thief might have made. No new address is named.
 */
import { type AccountChange, FORMER_ADDRESS_DAYS } from '../../../common/office/mail.ts'
import { quotedUsername } from './accounts.ts'
import { type Content, type Occasion, says } from './content.ts'

const words: Readonly<Record<AccountChange, readonly [heading: string, action: string]>> = {
  address_asked: ['A new email address was entered', 'entered a new email address for'],
  address: ['Your email address was changed', 'changed the email address of'],
  address_removed: ['Your email address was removed', 'removed the email address of'],
  password: ['Your password was changed', 'changed the password of'],
  bank: ['Your bank account was changed', 'entered a bank account for the payouts of'],
}

export function noticeMail({ market, mail, username }: Occasion): Content {
  if (!Object.hasOwn(words, mail.about)) throw new Error(`There is no change "${mail.about}"`)
  const [heading, action] = words[mail.about as AccountChange]
  const account = `your ${mail.role} account${quotedUsername(username)}`
  const told = {
    subject: `${heading} at ${market}`,
    heading,
    blocks: [says(`Someone ${action} ${account}. If that was you, there is nothing to do.`)],
  }
  if (mail.number === 0) {
    return {
      ...told,
      blocks: [...told.blocks, says(`If not, reset your password now, and tell ${market}.`)],
      link: { label: 'Reset your password', path: '/account/reset' },
    }
  }
  const advice = `If not, tell ${market} at once, so that it can give the account back to you. If your password still works, change it.`
  return {
    ...told,
    blocks: [...told.blocks, says(advice)],
    link: { label: 'View your account', path: '/account' },
    footer: `This address belonged to the account. It gets such notices for ${FORMER_ADDRESS_DAYS} days, and no other email.`,
  }
}
