/** What the dialogs about an order share: a write that acts only on what the seller has seen. */
import type { ComponentChildren } from 'preact'
import { useRef, useState } from 'preact/hooks'
import type { WriteOptions } from '../../../roles/api/account-client.ts'
import type { OrderBody } from '../../../roles/api/orders.ts'
import { newKey } from '../../kit/client-runtime.ts'
import { Button, Dialog, Notice } from '../../kit/components.tsx'
import { toast } from '../../kit/frame.tsx'
import { useAction } from '../../kit/loading.tsx'
import { type OrderRefund, reportOrderRefund } from '../../kit/refunds/outcome.ts'
import { hasCode, isUndecided, problemText } from '../../kit/words.ts'
import { seller, session } from '../seller.ts'
import { noteChanges, noteOrder } from './inbox.ts'
import { changeText } from './words.ts'

export type DecisionProps = { readonly seen: OrderBody; readonly onClose: () => void }

export type Decision = {
  /** As the dialog shows it. It changes only together with `change`. */
  readonly order: OrderBody
  readonly change: string
  readonly error: unknown
  readonly isBusy: boolean
  /** The write may have taken effect, so the form must send the same again. */
  readonly isFixed: boolean
  /** `whenDone` is a message, or the refund whose outcome is to be reported. */
  send(
    write: (options: WriteOptions) => Promise<OrderBody>,
    whenDone: string | OrderRefund,
  ): Promise<void>
  close(): void
}

export function useDecision({ seen, onClose }: DecisionProps): Decision {
  const [{ order, change }, setShown] = useState({ order: seen, change: '' })
  const unansweredKey = useRef<string | undefined>(undefined)
  const { isBusy, error, run } = useAction()

  async function hasChanged(): Promise<boolean> {
    const now = await session.require(() => seller.getOrder(order.id))
    const text = changeText(order, now)
    if (text === '') return false
    setShown({ order: now, change: text })
    noteOrder(now)
    return true
  }

  const send: Decision['send'] = (write, whenDone) =>
    run(async () => {
      // After no answer, the change may be this very write.
      if (unansweredKey.current === undefined && (await hasChanged())) return
      const idempotencyKey = unansweredKey.current ?? newKey()
      let decided: OrderBody
      try {
        decided = await session.require(() => write({ idempotencyKey }))
      } catch (error) {
        unansweredKey.current = isUndecided(error) ? idempotencyKey : undefined
        if (hasCode(error, 'ORDER_NOT_OPEN') && (await hasChanged())) return
        throw error
      }
      noteOrder(decided)
      if (typeof whenDone === 'string') toast(whenDone)
      else
        void reportOrderRefund(decided, { ...whenDone, getOrder: seller.getOrder }).then(
          noteChanges,
        )
      onClose()
    })

  const isFixed = isBusy || unansweredKey.current !== undefined
  return { order, change, error, isBusy, isFixed, send, close: onClose }
}

type DialogProps = {
  readonly title: string
  readonly decision: Decision
  /** False: the order has changed so that nothing is left to decide. */
  readonly isPossible: boolean
  readonly children: ComponentChildren
}

export function DecisionDialog({ title, decision, isPossible, children }: DialogProps) {
  const { change, close } = decision
  return (
    <Dialog title={title} onClose={close}>
      {change && (
        <Notice tone="bad">
          <strong>This order has changed meanwhile.</strong> {change}{' '}
          {isPossible && 'Check the items, and confirm again.'}
        </Notice>
      )}
      {isPossible ? children : <Button onClick={close}>Back to orders</Button>}
    </Dialog>
  )
}

export function DecisionProblem({ decision: { error } }: { readonly decision: Decision }) {
  return error === undefined ? null : <Notice tone="bad">{problemText(error)}</Notice>
}
