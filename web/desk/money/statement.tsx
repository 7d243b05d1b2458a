/** Downloads the statement of a month, as the file that the command line writes. */
import { Download } from 'lucide-preact'
import { useState } from 'preact/hooks'
import { Button, Select } from '../../kit/components.tsx'
import { toastProblem } from '../../kit/frame.tsx'
import { useAction } from '../../kit/loading.tsx'
import { saveFile } from '../../kit/save-file.ts'
import { seller, session } from '../seller.ts'

const monthName = new Intl.DateTimeFormat(undefined, {
  month: 'long',
  year: 'numeric',
  timeZone: 'UTC',
})

/** For a Select: this month, and those before it back to that of `first`. */
function monthsSince(first: string | undefined): (readonly [month: string, name: string])[] {
  const now = new Date()
  const numberOf = (date: Date): number => 12 * date.getUTCFullYear() + date.getUTCMonth()
  const earlier = Math.max(0, numberOf(now) - numberOf(new Date(first ?? now)))
  return Array.from({ length: 1 + earlier }, (_, back) => {
    const start = new Date(Date.UTC(now.getUTCFullYear(), now.getUTCMonth() - back))
    return [start.toISOString().slice(0, 7), monthName.format(start)]
  })
}

export function Statement() {
  const months = monthsSince(session.account.value?.createdAt)
  const [month, setMonth] = useState(months[0]?.[0] ?? '')
  const { isBusy, run } = useAction(toastProblem)
  async function download(): Promise<void> {
    const text = await session.call(() => seller.statement(month))
    saveFile(`statement-${month}.csv`, new Blob([text], { type: 'text/csv' }))
  }
  return (
    <section class="card stack" aria-label="Monthly statement">
      <h2>Monthly statement</h2>
      <Select label="Month" value={month} options={months} onChange={setMonth} />
      <Button icon={Download} isBusy={isBusy} onClick={() => run(download)}>
        Download the statement
      </Button>
      <small class="muted">A CSV file with every entry of that month in UTC.</small>
    </section>
  )
}
