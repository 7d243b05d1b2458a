/** Downloads the orders to ship as CSV, and uploads that file again with its tracking numbers. */
import { Download, FileUp } from 'lucide-preact'
import { useState } from 'preact/hooks'
import { shipmentFileLimits } from '../../../common/orders/orders.ts'
import { ordersFileName } from '../../../seller/api/orders-file.ts'
import type { ShipmentUpload } from '../../../seller/api/shipments.ts'
import { Button, Dialog, Notice } from '../../kit/components.tsx'
import { whenPicked } from '../../kit/files.tsx'
import { toast, toastProblem } from '../../kit/frame.tsx'
import { IgnoredColumns } from '../../kit/ignored-columns.tsx'
import { useAction } from '../../kit/loading.tsx'
import { saveFile } from '../../kit/save-file.ts'
import { counted, problemText } from '../../kit/words.ts'
import { seller, session } from '../seller.ts'
import { noteChanges } from './inbox.ts'
import { isChange, Results, summaryOf } from './results.tsx'

function DownloadDialog({ onClose }: { readonly onClose: () => void }) {
  const { isBusy, run } = useAction(toastProblem)
  const download = (plain: boolean) =>
    run(async () => {
      const text = await session.require(() => seller.downloadShipments({ plain }))
      saveFile(ordersFileName(plain), new Blob([text], { type: 'text/csv' }))
      onClose()
    })
  return (
    <Dialog title="Download the orders to ship" onClose={onClose}>
      <div class="stack tight">
        <Button icon={Download} isOff={isBusy} onClick={() => download(false)}>
          For a spreadsheet
        </Button>
        <small class="muted">An apostrophe keeps the zeros of a postcode: '01067.</small>
      </div>
      <div class="stack tight">
        <Button icon={Download} isOff={isBusy} onClick={() => download(true)}>
          For a label program
        </Button>
        <small class="muted">
          Postcodes and phone numbers are plain: 01067. Do not save this file in a spreadsheet,
          which would change them.
        </small>
      </div>
    </Dialog>
  )
}

function actionText(results: Checked['results']): string {
  const countOf = (wanted: string) => results.filter(({ outcome }) => outcome === wanted).length
  const [shipped, corrected] = [countOf('shipped'), countOf('corrected')]
  const numbers = counted(corrected, 'tracking number')
  if (shipped === 0) return `Correct ${numbers}`
  return `Ship ${counted(shipped, 'order')}${corrected > 0 ? `, correct ${numbers}` : ''}`
}

export function FileButtons() {
  const [open, setOpen] = useState<'download' | 'upload'>()
  const close = (): void => setOpen(undefined)
  return (
    <>
      <Button icon={Download} onClick={() => setOpen('download')}>
        Download orders
      </Button>
      <Button icon={FileUp} onClick={() => setOpen('upload')}>
        Upload tracking
      </Button>
      {open === 'download' && <DownloadDialog onClose={close} />}
      {open === 'upload' && <UploadDialog onClose={close} />}
    </>
  )
}

/** It keeps the bytes, so that what is shipped is what was checked, even if the file is saved again. */
type Checked = ShipmentUpload & { readonly bytes: Uint8Array; readonly isDone: boolean }

function UploadDialog({ onClose }: { readonly onClose: () => void }) {
  const [checked, setChecked] = useState<Checked>()
  const { isBusy, error, run } = useAction()

  async function check(file: File): Promise<void> {
    setChecked(undefined)
    if (file.size > shipmentFileLimits.bytes) {
      throw new Error(`A file may have ${shipmentFileLimits.bytes / 1_000} kB. Split it.`)
    }
    const bytes = new Uint8Array(await file.arrayBuffer())
    const upload = await session.require(() => seller.uploadShipmentFile(bytes, { dryRun: true }))
    setChecked({ ...upload, bytes, isDone: false })
  }

  async function ship({ bytes, ignoredColumns }: Checked): Promise<void> {
    const results = await session.require(() => seller.uploadShipments(bytes)).finally(noteChanges)
    if (results.some(({ outcome }) => outcome === 'refused')) {
      return setChecked({ bytes, results, ignoredColumns, isDone: true })
    }
    toast(summaryOf(results, true))
    onClose()
  }

  /** Anywhere else on the desk, a dropped file is taken for a catalogue. */
  const keepFromImport = (event: DragEvent): void => event.stopPropagation()

  const changes = checked?.isDone === false ? checked.results.filter(isChange).length : 0
  return (
    <Dialog title="Upload tracking numbers" onClose={onClose}>
      <div class="drop tracking-file">
        <FileUp size={20} /> {checked ? 'Choose another file' : 'Drop the file here, or choose it'}
        <input
          type="file"
          accept=".csv,.tsv,.txt,.xlsx,text/csv"
          aria-label="Choose a file with tracking numbers"
          onChange={whenPicked((file) => run(() => check(file)))}
          onDragOver={keepFromImport}
          onDrop={keepFromImport}
        />
      </div>
      {checked ? (
        <Results {...checked} />
      ) : (
        <p class="muted">
          Fill in the carriers and tracking numbers of the downloaded file. Format that column as
          text first, or your spreadsheet will round long numbers. Any table with the columns
          “Order” and “Tracking number” will do. You see what will happen before it does.
        </p>
      )}
      {checked && <IgnoredColumns names={checked.ignoredColumns} />}
      {isBusy && !checked && <p role="status">Checking the file …</p>}
      {error !== undefined && <Notice tone="bad">{problemText(error)}</Notice>}
      {checked && changes > 0 && (
        <Button look="primary" isBusy={isBusy} onClick={() => run(() => ship(checked))}>
          {actionText(checked.results)} and notify buyers
        </Button>
      )}
      {checked && changes === 0 && <Button onClick={onClose}>Back to orders</Button>}
    </Dialog>
  )
}
