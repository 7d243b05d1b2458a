/** Downloads the statement of a month, as the file that the command line writes. */
import { Download } from 'lucide-preact'
import { useState } from 'preact/hooks'
import { Button, Select } from '../components.tsx'
import { toastProblem } from '../frame.tsx'
import { useAction } from '../loading.tsx'
import { saveFile } from '../save-file.ts'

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

type Props = {
  /** The months before that of this time are not offered. */
  readonly since: string | undefined
  readonly load: (month: string) => Promise<string>
  /** The file's name begins with it. */
  readonly name?: string
}

export function Statement({ since, load, name = 'statement' }: Props) {
  const months = monthsSince(since)
  const [month, setMonth] = useState(months[0]?.[0] ?? '')
  const { isBusy, run } = useAction(toastProblem)
  async function download(): Promise<void> {
    saveFile(`${name}-${month}.csv`, new Blob([await load(month)], { type: 'text/csv' }))
  }
  return (
    <section class="card stack" aria-label="Monthly statement">
      <h2>Monthly statement</h2>
      <Select label="Month" value={month} options={months} onChange={setMonth} />
      <Button icon={Download} isBusy={isBusy} onClick={() => run(download)}>
        Download statement
      </Button>
      <small class="muted">A CSV file with every entry of that month in UTC.</small>
    </section>
  )
}
