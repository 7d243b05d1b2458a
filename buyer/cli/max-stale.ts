/** `--max-stale`, for the commands that read the public catalogue. */
import { Option } from 'commander'
import { isPaused } from '../../roles/api/api-problem.ts'
import { ifInDoubt } from '../../roles/cli/failures.ts'
import { say } from '../../roles/cli/output.ts'
import { wholeNumber } from '../../roles/cli/program.ts'
import type { ReadOptions } from '../api.ts'

export type MaxStaleFlag = { readonly maxStale?: number }

/** While all is well, no answer is older, even from the cache of a proxy. */
const USUAL_AGE_SECONDS = 4

export function maxStaleOption(): Option {
  const help = 'accept an answer of up to this age, which also works without a majority'
  return new Option('--max-stale <seconds>', help).argParser(wholeNumber(0))
}

/**
 * `read` passes the options to one method of the client. Says how old the answer is, if it is
 * unusually old. In an outage, names the flag to those who have not given it.
 */
export async function readCatalogue<Body>(
  { maxStale }: MaxStaleFlag,
  read: (options: ReadOptions) => Promise<Body>,
): Promise<Body> {
  const onAge = (seconds: number): void => {
    if (seconds > USUAL_AGE_SECONDS) say(`This answer is up to ${seconds} s old.`)
  }
  try {
    return await read({ maxStaleSeconds: maxStale, onAge })
  } catch (error) {
    if (maxStale !== undefined || !isPaused(error)) throw error
    throw ifInDoubt(error, 'To accept an older answer, add --max-stale 3600.')
  }
}
