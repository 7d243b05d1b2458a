/**
 * Runs `round` one at a time, for callers who need a round that begins after their call. All who
 * call while one runs share the next, which gets the arguments of the first of them.
 */
export function sharedRounds<Given extends readonly unknown[], Result>(
  round: (...given: Given) => Promise<Result>,
): (...given: Given) => Promise<Result> {
  let running: Promise<unknown> = Promise.resolve()
  let next: Promise<Result> | undefined
  return (...given) => {
    next ??= running.then(() => {
      next = undefined
      return round(...given)
    })
    running = next.catch(() => undefined)
    return next
  }
}
