/** A link that begins an e-mail about an order, in the reader's own mail program. */
import type { ComponentChildren } from 'preact'
import { brand } from './brand/brand.tsx'

type Props = {
  readonly to: string
  readonly orderId: number
  readonly class?: string
  readonly children: ComponentChildren
}

export function OrderEmail({ to, orderId, ...link }: Props) {
  // An address may contain `?` and `&`, which would otherwise begin headers of the mail.
  const address = encodeURIComponent(to).replace('%40', '@')
  const subject = encodeURIComponent(`Order ${orderId} at ${brand.value.name}`)
  return <a href={`mailto:${address}?subject=${subject}`} {...link} />
}
