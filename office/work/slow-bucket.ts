/** Lets the operator's jobs outlast a slow bucket. They give up only when they make no progress. */
import { AppError } from '../../common/errors.ts'
import { OBJECTS_AT_ONCE } from '../../db-products/api.ts'
import { BUCKET_TIMEOUT_MS } from '../../platform/s3/bucket.ts'

/** Without any progress. */
const PATIENCE_MS = 30_000
/** After so many steps in a row have worked, a job tries larger ones. */
const STEPS_BEFORE_GROWING = 20

/**
 * Repeats `work` while the bucket fails, and then rejects with the last error. Each pause lets the
 * calls of the failed try end, because a replica allows one at a time after a few timeouts.
 *
 * `isFirst`: nothing has worked yet. A store that then fails without being slow is probably set up
 * wrongly, so it gets only one more try.
 */
export async function patiently<Result>(
  work: (failures: number) => Promise<Result>,
  { isFirst = false } = {},
): Promise<Result> {
  const untilMs = performance.now() + PATIENCE_MS
  let seemsWrong = isFirst
  for (let failures = 0; ; failures += 1) {
    try {
      return await work(failures)
    } catch (error) {
      if (!(error instanceof AppError && error.details.pictureStore)) throw error
      if (error.details.storeTimedOut) seemsWrong = false
      if (seemsWrong ? failures > 0 : performance.now() >= untilMs) throw error
      await new Promise((end) => setTimeout(end, BUCKET_TIMEOUT_MS))
    }
  }
}

export type Step = { readonly context: object; readonly cursor: string; readonly limit: number }

/**
 * Takes steps until one returns an empty cursor. Over a slow line, a large step does not end in
 * time. This then goes on with one object, and doubles up to half of what has failed.
 */
export async function inSteps(take: (step: Step) => Promise<string>): Promise<void> {
  let limitMax = OBJECTS_AT_ONCE
  let limit = limitMax
  let stepsInARow = 0
  let cursor = ''
  const takeNext = (failures: number): Promise<string> => {
    if (failures === 1) {
      limitMax = Math.ceil(limit / 2)
      limit = 1
      stepsInARow = 0
    }
    return take({ context: {}, cursor, limit })
  }
  do {
    cursor = await patiently(takeNext, { isFirst: cursor === '' })
    stepsInARow += 1
    if (stepsInARow % STEPS_BEFORE_GROWING === 0) limitMax = Math.min(2 * limitMax, OBJECTS_AT_ONCE)
    limit = Math.min(2 * limit, limitMax)
  } while (cursor !== '')
}
