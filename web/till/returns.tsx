/** Asks before a receipt is voided, or which of its units come back. */
import { Minus, Plus } from 'lucide-preact'
import { useLayoutEffect, useState } from 'preact/hooks'
import { keptOf } from '../../common/stores.ts'
import type { Receipt } from '../../seller/till/view.ts'
import { Button, Dialog, Notice } from '../kit/components.tsx'
import { toast } from '../kit/frame.tsx'
import { useAction } from '../kit/loading.tsx'
import { isUndecided, isolated } from '../kit/words.ts'
import { scanTaker } from './basket.ts'
import { act, moneyText, newReceiptId, troubleText } from './till.ts'

type Props = {
  readonly receipt: Receipt
  readonly kind: 'void' | 'return'
  readonly onDone: (slip: Receipt) => void
  readonly onClose: () => void
}

export function TakeBack({ receipt, kind, onDone, onClose }: Props) {
  const [id] = useState(newReceiptId)
  const [units, setUnits] = useState<Readonly<Record<string, number>>>({})
  const { isBusy, error, run } = useAction()
  const isInDoubt = error !== undefined && isUndecided(error)
  const { number, total } = receipt
  useLayoutEffect(() => {
    if (kind === 'void') return undefined
    scanTaker.value = ({ itemId, name }) => {
      const { quantity = 0, returned = 0 } =
        receipt.lines.find((one) => one.itemId === itemId) ?? {}
      const more = (units[itemId] ?? 0) + 1
      if (more > quantity - returned)
        toast(`Receipt ${number} has no ${isolated(name)} left.`, 'bad')
      else if (!isBusy && !isInDoubt) setUnits({ ...units, [itemId]: more })
    }
    return () => {
      scanTaker.value = undefined
    }
  })
  const chosen = receipt.lines.map((line) => ({
    ...line,
    quantity: units[line.itemId] ?? 0,
    returned: 0,
  }))
  const amount = keptOf(kind === 'void' ? receipt : { lines: chosen })
  const send = () =>
    run(async () => {
      const lines = chosen.flatMap(({ itemId, quantity }) => (quantity ? { itemId, quantity } : []))
      const body = { id, receipt: number, ...(kind === 'return' && { lines }) }
      onDone(await act<Receipt>(`/v1/${kind}s`, body))
    })
  const title = kind === 'void' ? `Void receipt ${number}?` : `Return items from receipt ${number}`
  return (
    <Dialog title={title} onClose={onClose}>
      {kind === 'void' ? (
        <p>Void a sale that was a mistake. If a customer brings items back, return them instead.</p>
      ) : (
        receipt.lines.map((line) => (
          <ReturnLine
            key={line.itemId}
            line={line}
            units={units[line.itemId] ?? 0}
            isOff={isBusy || isInDoubt}
            onChange={(quantity) => setUnits({ ...units, [line.itemId]: quantity })}
          />
        ))
      )}
      {error !== undefined && (
        <Notice tone="bad">
          {troubleText(error)} {isInDoubt && 'Press again. It will not count twice.'}
        </Notice>
      )}
      <Button
        look={kind === 'void' ? 'danger' : 'primary'}
        isBusy={isBusy}
        isOff={amount === 0}
        onClick={send}
      >
        {kind === 'void' ? 'Void' : 'Refund'} {moneyText({ ...total, amount })}
      </Button>
    </Dialog>
  )
}

type LineProps = {
  readonly line: Receipt['lines'][number]
  readonly units: number
  readonly isOff: boolean
  readonly onChange: (units: number) => void
}

function ReturnLine({
  line: { name, price, quantity, returned = 0 },
  units,
  isOff,
  onChange,
}: LineProps) {
  return (
    <div class="basket-line">
      <div class="stack tight">
        <bdi>{name}</bdi>
        <small class="muted">
          {quantity - returned} × {moneyText(price)}
        </small>
      </div>
      <Button
        icon={Minus}
        label={`One less of ${isolated(name)}`}
        isOff={isOff || units === 0}
        onClick={() => onChange(units - 1)}
      />
      <span class="figure">{units}</span>
      <Button
        icon={Plus}
        label={`One more of ${isolated(name)}`}
        isOff={isOff || units === quantity - returned}
        onClick={() => onChange(units + 1)}
      />
    </div>
  )
}
