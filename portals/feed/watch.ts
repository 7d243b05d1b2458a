/** The gRPC stream of all changes (watch.proto). */
import type { Admit } from '../access.ts'
import type { Calls } from '../calls.ts'
import { type Feeds, followEverything } from './everything.ts'
import type { FeedHandlers } from './gen/index.ts'

export type WatchOptions = { readonly feeds: Feeds; readonly calls: Calls; readonly admit: Admit }

export function watchHandlers({ feeds, calls, admit }: WatchOptions): FeedHandlers {
  return {
    Watch: calls.stream(admit, async function* ({ cursor }, { signal }) {
      // A problem ends the stream: this portal may be cut off, and the reader can try another one.
      for await (const batch of followEverything(feeds, { cursor, signal })) {
        const { changes, cursor, isCaughtUp: caughtUp } = batch
        yield { changes: [...changes], cursor, caughtUp, currencyDecimals: feeds.currencyDecimals }
      }
    }),
  }
}
