/** A number of units, with buttons for one less and one more. */
import { Minus, Plus } from 'lucide-preact'
import { Button } from '../kit/components.tsx'

type Props = {
  readonly label: string
  readonly value: number
  /** Default: 1. */
  readonly min?: number
  readonly max: number
  readonly isBusy?: boolean
  readonly onChange: (value: number) => void
}

export function Stepper({ label, value, min = 1, max, isBusy = false, onChange }: Props) {
  const typed = (input: HTMLInputElement): void => {
    const wanted = /^\d+$/.test(input.value)
      ? Math.max(min, Math.min(max, Number(input.value)))
      : value
    input.value = String(value)
    if (wanted !== value) onChange(wanted)
  }
  return (
    <fieldset class="stepper" aria-label={label}>
      <Button
        look="quiet"
        icon={Minus}
        label="Decrease quantity"
        isOff={isBusy || value <= min}
        onClick={() => onChange(value - 1)}
      />
      <input
        aria-label="Quantity"
        inputMode="numeric"
        value={value}
        onChange={(event) => typed(event.currentTarget)}
      />
      <Button
        look="quiet"
        icon={Plus}
        label="Increase quantity"
        isOff={isBusy || value >= max}
        onClick={() => onChange(value + 1)}
      />
    </fieldset>
  )
}
