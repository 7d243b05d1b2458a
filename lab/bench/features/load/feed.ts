/** How long a new reader of the feed needs, and what it costs those who write. */
import { closing } from '../../../../platform/closing.ts'
import { PortalClient } from '../../../../portals/client.ts'
import { gatherCrowd, type Market, openWhole } from '../market.ts'
import { check, type Figures, type Row, type Side, stopwatch } from '../row.ts'

export const openWithPortal = (side: Side): Promise<Market> =>
  openWhole(side, { flags: ['--portals', '1'], items: side.size.items })

export async function feed(market: Market): Promise<Row[]> {
  const { target, loadMs, size } = market
  const trade = await gatherCrowd(market, 'writes', 10)
  const rate = async (during: number | (() => Promise<unknown>)): Promise<number> =>
    (await trade(1_000, during)).summary.callsPerSecond
  const withReader = async (): Promise<Reading> => {
    using client = closing(new PortalClient({ portals: target.portals, ca: target.ca }))
    const closed = new AbortController()
    const caughtUp = Promise.withResolvers<number>()
    let reading: Promise<void> | undefined
    let joined = { result: 0, tookMs: 0 }
    try {
      const joining = await rate(async () => {
        reading = keepCopy(client, closed.signal, caughtUp.resolve)
        reading.catch(caughtUp.reject)
        joined = await stopwatch(() => caughtUp.promise)
      })
      return { rows: joined.result, joinMs: joined.tookMs, joining, following: await rate(loadMs) }
    } finally {
      closed.abort()
      // This rejects if the stream has broken before.
      await reading
    }
  }
  let before = await rate(loadMs)
  const measure = async (): Promise<Figures> => {
    const { rows, joinMs, joining, following } = await withReader()
    check(rows >= size.items, { rows })
    const after = await rate(loadMs)
    const alone = (before + after) / 2
    before = after
    return {
      rows,
      'all of them, s': joinMs / 1_000,
      'calls/s without it': alone,
      'share of that while it joins': joining / alone,
      'while it follows': following / alone,
    }
  }
  return [{ title: 'a reader beside 10+10 writers', measure }]
}

/** `joining` and `following` are the calls a second of the writers. */
type Reading = Readonly<Record<'rows' | 'joinMs' | 'joining' | 'following', number>>

/** Reads the gRPC stream of a portal until `signal` aborts. */
async function keepCopy(
  client: PortalClient,
  signal: AbortSignal,
  onCaughtUp: (rows: number) => void,
): Promise<void> {
  const copy = new Map<string, string>()
  for await (const { changes, caughtUp } of client.watch('', signal)) {
    for (const { kind, key, data } of changes) copy.set(`${kind} ${key}`, data)
    if (caughtUp) onCaughtUp(copy.size)
  }
}
