/** Offers to undo the last import of this browser, and says what that does. */
import { Undo2 } from 'lucide-preact'
import { useState } from 'preact/hooks'
import { Button, Dialog, Notice } from '../../kit/components.tsx'
import { toast, toastProblem } from '../../kit/frame.tsx'
import { useAction } from '../../kit/loading.tsx'
import { counted, listed } from '../../kit/words.ts'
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

function Undoing({ last, onUndone, onClose }: Props & { readonly last: Import; onClose(): void }) {
  const { isBusy, run } = useAction(toastProblem)
  const { ids, reversals = [] } = last
  const undo = () =>
    run(async () => {
      const { restored, refused, stockKept } = await undoImport(last).finally(onClose)
      const effects = [
        ids.length > 0 && `${counted(ids.length, 'product')} removed`,
        reversals.length > 0 && `${counted(restored, 'product')} changed back`,
      ].filter((effect) => effect !== false)
      onUndone()
      if (stockKept > 0) {
        const items = counted(stockKept, 'product')
        toast(`The stock of ${items} stays, because you have edited them since.`, 'warning')
      }
      if (refused === 0) return toast(`The import is undone: ${listed(effects)}.`)
      const rest = `${counted(refused, 'product')} cannot be changed back. Check them under Products`
      toastProblem(new Error(`${listed(effects)}, but ${rest}`))
    })
  return (
    <Dialog title="Undo this import?" onClose={onClose}>
      {ids.length > 0 && (
        <p>
          This permanently removes {counted(ids.length, 'product')}, with what you have edited
          since. Their sales stay.
        </p>
      )}
      {reversals.length > 0 && (
        <p>
          This gives {counted(reversals.length, 'product')} their earlier prices, stock and texts
          back. Sold units stay sold. Pictures stay, and so does what you have changed since.
        </p>
      )}
      <div class="row">
        <Button look="danger" isBusy={isBusy} onClick={undo}>
          Undo the import
        </Button>
        <Button onClick={onClose}>Keep it</Button>
      </div>
    </Dialog>
  )
}
