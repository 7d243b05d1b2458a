/** Downloads all items of the seller, as the file that `./agora seller export` writes. */
import { Download } from 'lucide-preact'
import { Button } from '../kit/components.tsx'
import { toast, toastProblem } from '../kit/frame.tsx'
import { useAction } from '../kit/loading.tsx'
import { serverInUse, settings } from '../kit/market.ts'
import { saveFile } from '../kit/save-file.ts'
import { counted } from '../kit/words.ts'
import { loadOwnItems } from './import/this-seller.ts'
import { loadFormats } from './later.tsx'

async function download(): Promise<void> {
  const { exportParts } = await loadFormats()
  const own = await loadOwnItems()
  const parts = exportParts(own, { ...settings, server: serverInUse.value })
  saveFile('items.csv', new Blob([...parts], { type: 'text/csv' }))
  toast(`items.csv has ${counted(own.length, 'product')}.`)
}

export function Export() {
  const { isBusy, run } = useAction(toastProblem)
  return (
    <section class="card stack" aria-label="Export">
      <div class="row spread">
        <h2>Export</h2>
        <Button icon={Download} isBusy={isBusy} onClick={() => run(download)}>
          Export products
        </Button>
      </div>
      <p>
        A CSV file with all your products. Change prices, stock or texts in a spreadsheet, and drop
        the file here again.
      </p>
    </section>
  )
}
