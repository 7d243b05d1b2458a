/** What has become of many shipments, or would. Those that need a look come first. */
import type { ShipmentResult } from '../../../seller/api/shipment-result.ts'
import { Notice } from '../../kit/components.tsx'
import { counted, isolated } from '../../kit/words.ts'

type Outcome = ShipmentResult['outcome']

const words: Readonly<Record<Outcome, readonly [planned: string, done: string]>> = {
  refused: ['cannot be shipped', 'not shipped'],
  corrected: ['to correct', 'corrected'],
  shipped: ['to ship', 'shipped'],
  unchanged: ['shipped already', 'shipped already'],
  skipped: ['left out', 'left out'],
}

const outcomes = Object.keys(words) as Outcome[]

export const isChange = ({ outcome }: ShipmentResult): boolean =>
  outcome === 'shipped' || outcome === 'corrected'

export const needsLook = ({ outcome, warnings }: ShipmentResult): boolean =>
  outcome === 'refused' || warnings.length > 0

/** `38 shipped, 2 not shipped.` */
export function summaryOf(results: readonly ShipmentResult[], isDone: boolean): string {
  const counts = outcomes.flatMap((outcome) => {
    const count = results.filter((one) => one.outcome === outcome).length
    return count === 0 ? [] : `${counted(count, 'order')} ${words[outcome][isDone ? 1 : 0]}`
  })
  return `${counts.join(', ') || 'The file has no orders'}.`
}

export function Remarks({ result }: { readonly result: ShipmentResult }) {
  const { outcome, detail, warnings } = result
  return (
    <>
      {detail && <small class={outcome === 'refused' ? 'bad-text' : 'muted'}>{detail}</small>}
      {warnings.length > 0 && <small class="bad-text">Warning: {warnings.join(' ')}</small>}
    </>
  )
}

const rankOf = (one: ShipmentResult): number =>
  outcomes.indexOf(one.outcome) + (needsLook(one) ? 0 : outcomes.length)

type Props = { readonly results: readonly ShipmentResult[]; readonly isDone: boolean }

export function Results({ results, isDone }: Props) {
  const warned = results.filter(({ warnings }) => warnings.length > 0).length
  return (
    <>
      <Notice tone={results.some(needsLook) ? 'warning' : 'plain'} takesFocus>
        {summaryOf(results, isDone)} {warned > 0 && `${counted(warned, 'warning')}.`}
      </Notice>
      {/* biome-ignore lint/a11y/noNoninteractiveTabindex: the keyboard must be able to scroll it. */}
      <ul class="parcels" tabIndex={0} aria-label="Results">
        {results
          .toSorted((a, b) => rankOf(a) - rankOf(b))
          .map((result) => {
            const { line, orderId, recipient, carrier, trackingNumber, outcome } = result
            const name = [orderId && `Order ${orderId}`, recipient && isolated(recipient)]
            return (
              <li key={line ?? orderId}>
                <span>
                  {line && <span class="muted">Line {line}: </span>}
                  {name.filter(Boolean).join(', ')}
                </span>
                <span>
                  <bdi>{[carrier, trackingNumber].filter(Boolean).join(' ')}</bdi>{' '}
                  <span class="muted">({words[outcome][isDone ? 1 : 0]})</span>
                </span>
                <Remarks result={result} />
              </li>
            )
          })}
      </ul>
    </>
  )
}
