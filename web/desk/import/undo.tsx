/** Offers to undo the last import of this browser, and says what that does. */
import { Undo2 } from 'lucide-preact'
import { useState } from 'preact/hooks'
import type { StockWarnings } from '../../../seller/import/undo.ts'
import type { StockWarning } from '../../../seller/import/undo-count.ts'
import { Button, Dialog, Notice } from '../../kit/components.tsx'
import { toast, toastProblem } from '../../kit/frame.tsx'
import { useAction } from '../../kit/loading.tsx'
import { counted, isolated, listed } from '../../kit/words.ts'
import { type Import, lastImport, undoImport } from './run.ts'

type Props = { readonly onUndone: () => void }

export function LastImport({ onUndone }: Props) {
  const [isAsking, setIsAsking] = useState(false)
  const last = lastImport.now.value
  if (last === undefined) return null
  const { ids, reversals = [] } = last
  const effects = [
    ids.length > 0 && `removes the ${counted(ids.length, 'product')} that it added`,
    reversals.length > 0 && `takes back its changes to ${counted(reversals.length, 'product')}`,
  ].filter((effect) => effect !== false)
  const ask = (
    <Button icon={Undo2} onClick={() => setIsAsking(true)}>
      Undo
    </Button>
  )
  return (
    <>
      <Notice tone="plain" action={ask}>
        Your last import was <bdi>{last.fileName}</bdi>. Undo {listed(effects)}.
      </Notice>
      {isAsking && <Undoing {...{ last, onUndone }} onClose={() => setIsAsking(false)} />}
    </>
  )
}

const reasons: Record<StockWarning, string> = {
  short:
    'some imported units are sold, reserved or in a store. They do not go on sale again if an ' +
    'order is cancelled or a store gives them back. Check your open orders, too',
  edited: 'you have changed it since the import, and that change stays',
  unknown: 'the marketplace cannot say how many units the import has changed',
}
const NAMES_MAX = 3

function warningOf(warnings: StockWarnings): string {
  const sentences = Object.entries(reasons).flatMap(([kind, reason]) => {
    const names = warnings[kind as StockWarning]
    const more =
      names.length > NAMES_MAX ? [`${(names.length - NAMES_MAX).toLocaleString()} more`] : []
    const products = listed([...names.slice(0, NAMES_MAX).map(isolated), ...more])
    return names.length > 0 ? `Check the stock of ${products}: ${reason}.` : []
  })
  return sentences.join(' ')
}

function Undoing({ last, onUndone, onClose }: Props & { readonly last: Import; onClose(): void }) {
  const { isBusy, run } = useAction(toastProblem)
  const { ids, reversals = [] } = last
  const stays = last.follows ? ` Your earlier import of ${isolated(last.follows)} stays.` : ''
  const undo = () =>
    run(async () => {
      const { removed, drafted, restored, refused, warnings } =
        await undoImport(last).finally(onClose)
      const effects = [
        removed > 0 && `${counted(removed, 'product')} removed`,
        drafted > 0 && `${counted(drafted, 'product')} taken off sale`,
        reversals.length > 0 && `${counted(restored, 'product')} changed back`,
      ].filter((effect) => effect !== false)
      onUndone()
      const warning = warningOf(warnings)
      // It names products to look at, so it stays for as long as a problem does.
      if (warning !== '') toast(warning, 'bad')
      if (refused === 0)
        return toast(
          `The import is undone: ${listed(effects) || 'nothing of it was left'}.${stays}`,
        )
      const rest = `${counted(refused, 'product')} cannot be changed back. Check them under Products`
      toastProblem(new Error(`${listed(effects)}, but ${rest}`))
    })
  return (
    <Dialog title="Undo this import?" onClose={onClose}>
      {ids.length > 0 && (
        <p>
          This permanently removes {counted(ids.length, 'product')}, with what you have edited
          since. A product that has sold becomes a draft instead, and keeps its stock.
        </p>
      )}
      {last.unanswered && (
        <p>
          The import was interrupted. This also permanently removes the products that it was adding
          at that moment.
        </p>
      )}
      {reversals.length > 0 && (
        <p>
          This gives {counted(reversals.length, 'product')} their earlier prices, stock and texts
          back. Sold units stay sold. Pictures stay, and so does what you have changed since.
        </p>
      )}
      {stays && <p>{stays}</p>}
      <div class="row">
        <Button look="danger" isBusy={isBusy} onClick={undo}>
          Undo the import
        </Button>
        <Button onClick={onClose}>Keep it</Button>
      </div>
    </Dialog>
  )
}
