/**
 * Replaces each mail about an order whose reader may not be its buyer. That happens only with
 * accounts of 0.5.0: the address is not proven, or a reset through it has hidden the order's details.
 */
import { type Content, type Occasion, says } from './content.ts'

export function newsMail({ market, isUnconfirmed }: Occasion): Content {
  const news = {
    subject: `News about your order at ${market}`,
    heading: 'There is news about your order',
    link: { label: 'View your orders', path: '/orders' },
  }
  if (!isUnconfirmed) return { ...news, blocks: [says('Your order page has the details.')] }
  return {
    ...news,
    blocks: [
      says('Log in with this address and your password to read it.'),
      says(
        'Then confirm this address on your account page. Until you do, our emails have no details, and you may not get one for each change.',
      ),
    ],
    footer:
      `Someone entered this address for an order at ${market}. If it was not you, ignore this ` +
      'email. They have probably mistyped their own address, and you owe nothing.',
  }
}
