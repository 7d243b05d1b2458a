/** A purchase that waits for its payment on the provider's page: pay it there, or cancel it. */
import { signal } from '@preact/signals'
import { LockKeyhole } from 'lucide-preact'
import { useEffect, useState } from 'preact/hooks'
import type { PurchaseBody } from '../../../buyer/api.ts'
import { Button, Notice } from '../../kit/components.tsx'
import { toast, toastProblem } from '../../kit/frame.tsx'
import { useAction } from '../../kit/loading.tsx'
import { moneyText } from '../../kit/market.ts'
import { hasCode } from '../../kit/words.ts'
import { buyer, session } from '../buyer.ts'
import { timeLeftText, webAddress } from './payment-page.ts'

/**
 * The purchase that the checkout has just begun. Its page goes on to the provider as soon as it has
 * the address. So that page, and not the checkout, is where the browser's Back button leads.
 */
export const justBegun = signal<string | undefined>(undefined)

/** The buyer may stop the browser on its way. */
const LEAVING_MAX_MS = 10_000
/** How long a buyer who has come back from paying sees nothing but progress. */
const CONFIRMING_MS = 30_000

/** True until the browser has brought this page back, or the time is over. */
function useAtFirst(isSo: boolean, durationMs: number): boolean {
  const [isStillSo, setStillSo] = useState(isSo)
  useEffect(() => {
    const end = (): void => setStillSo(false)
    const left = new AbortController()
    addEventListener('pageshow', ({ persisted }) => persisted && end(), left)
    const timer = setTimeout(end, durationMs)
    return () => {
      left.abort()
      clearTimeout(timer)
    }
  }, [])
  return isStillSo
}

type Props = {
  readonly purchase: PurchaseBody
  readonly payment: NonNullable<PurchaseBody['payment']>
  /** The provider has sent the buyer back as one who has paid. Only the server's word counts. */
  readonly seemsPaid: boolean
  readonly onChange: () => void
}

export function Unpaid(props: Props) {
  const { purchase, payment, seemsPaid } = props
  const address = webAddress(payment.url)
  const goesOn = justBegun.peek() === purchase.id && address !== undefined
  const isLeaving = useAtFirst(goesOn, LEAVING_MAX_MS)
  const isConfirming = useAtFirst(seemsPaid, CONFIRMING_MS)
  useEffect(() => {
    justBegun.value = undefined
    if (goesOn) location.assign(address)
  }, [])
  if (!isLeaving && !isConfirming) return <Choices {...props} address={address} />
  return (
    <p class="card row" role="status">
      <span class="spinner" />
      {isLeaving ? 'Taking you to Stripe …' : 'We are asking Stripe for your payment …'}
    </p>
  )
}

const clock = new Intl.DateTimeFormat(undefined, { timeStyle: 'short' })

function Choices(props: Props & { readonly address: string | undefined }) {
  const { purchase, payment, address, seemsPaid, onChange } = props
  const { isBusy, run } = useAction((error) => {
    if (!hasCode(error, 'ILLEGAL_TRANSITION')) return toastProblem(error)
    toast('Your payment has arrived meanwhile. You can cancel its orders in a moment.', 'plain')
    onChange()
  })
  const cancel = () =>
    run(async () => {
      await session.require(() => buyer.cancelPurchase(purchase.id))
      onChange()
    })
  return (
    <section class="card stack" aria-label="Payment">
      {seemsPaid && (
        <Notice tone="warning">
          Stripe has not confirmed a payment yet. If you have paid, you need not do anything: we
          keep asking, and you cannot be charged twice.
        </Notice>
      )}
      <p>
        Your items are reserved until {clock.format(new Date(payment.expiresAt))}. You have{' '}
        <strong>{timeLeftText(payment.expiresAt, Date.now())}</strong> left to pay on Stripe’s page.
      </p>
      {address === undefined && (
        <Notice tone="bad">The payment page has no valid address. Please cancel.</Notice>
      )}
      <div class="row pay-or-cancel">
        {address !== undefined && (
          <a class="button primary" href={address}>
            <LockKeyhole size={18} /> Pay {moneyText(purchase.total)}
          </a>
        )}
        <Button isBusy={isBusy} onClick={cancel}>
          Cancel order
        </Button>
      </div>
      <small class="muted">
        Cancelling costs nothing, and lets you change your cart or your delivery.
      </small>
    </section>
  )
}

/** For the list of purchases, which leads to the page above. */
export function UnpaidNote({ purchase: { id, payment } }: Pick<Props, 'purchase'>) {
  if (payment === undefined) return null
  const action = (
    <a class="button primary" href={`/purchases/${id}`}>
      Pay or cancel
    </a>
  )
  return (
    <Notice tone="warning" action={action}>
      You have {timeLeftText(payment.expiresAt, Date.now())} left to pay.
    </Notice>
  )
}
