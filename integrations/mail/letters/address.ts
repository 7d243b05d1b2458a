/**
 * Puts the postal address into a mail, just before it is sent or shown. The outbox keeps only the
 * address's id, so erasing an address also takes it out of the mails there.
 */
import type { Deadline } from '../../../common/deadline.ts'
import { type Address, addressLines } from '../../../common/orders/address.ts'
import type { Customers } from '../../../roles/server/groups.ts'
import { readRecipients } from '../../../roles/server/order-bodies.ts'
import type { KeptMail } from '../outbox.ts'
import { isolated } from './content.ts'
import { addressHtml, NO_ADDRESS } from './layout.ts'

export function withAddress<Mail extends KeptMail>(mail: Mail, address: Address | undefined): Mail {
  if (address === undefined) return mail
  const lines = addressLines(address).map(isolated)
  return {
    ...mail,
    // No user's text begins a line. The indentation keeps it so.
    text: mail.text.replace(`\n${NO_ADDRESS}\n`, () => `\n  ${lines.join('\n  ')}\n`),
    html: mail.html.replace(addressHtml([NO_ADDRESS]), () => addressHtml(lines)),
  }
}

/** For the mails of the outbox. Each gets its address, unless that is erased. */
export async function withAddresses(
  mails: readonly (KeptMail | undefined)[],
  customers: Pick<Customers, 'getAddresses'>,
  deadline: Deadline,
): Promise<(KeptMail | undefined)[]> {
  const ids = mails.map((mail) => mail?.addressId ?? '')
  const recipients = await readRecipients(customers, ids, deadline)
  return mails.map((mail) => mail && withAddress(mail, recipients.get(mail.addressId ?? '')))
}
