/** What the checks of a torture run tell the report. */
import type { RecordedCall } from '../clients/history.ts'

export type Finding = {
  readonly text: string
  /** The calls that show it. Times are those of performance.now(). No `untilMs`: no answer. */
  readonly history?: readonly {
    readonly fromMs: number
    readonly untilMs: number | undefined
    readonly text: string
  }[]
}

export type Check = {
  /** A sentence that should be true. */
  readonly claim: string
  /** How much there was to check. */
  readonly covered: string
  readonly findings: readonly Finding[]
}

export const counted = (count: number, things: string): string =>
  `${count.toLocaleString('en')} ${things}`

/** A finding about one purchase comes with the calls about that purchase. */
export function explained(text: string, calls: readonly RecordedCall[]): Finding {
  const ids = text.match(/\bp[\w-]{22}(?![\w-])/g) ?? []
  const isAbout = ({ purchaseId, about = '' }: RecordedCall): boolean =>
    ids.some((id) => id === purchaseId || about.includes(id))
  const history = calls.filter(isAbout).map((call) => ({
    fromMs: call.invokedAtMs,
    untilMs: call.outcome === 'unknown' ? undefined : call.returnedAtMs,
    text: `${call.what} ${call.about ?? ''} → ${call.code ?? 'done'}`,
  }))
  return history.length === 0 ? { text } : { text, history }
}
