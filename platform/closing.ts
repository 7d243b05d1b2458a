/** Lets `using` close clients and connections that have a `close()`, at the end of the block. */

type Closable = { close(): void }

/** Returns `one` itself. Its `close()` must not throw, or it would hide the block's own error. */
export function closing<One extends Closable>(one: One): One & Disposable {
  return Object.assign(one, { [Symbol.dispose]: () => one.close() })
}

/** The same for a list. It closes what the list holds at the end, from the first to the last. */
export function closingAll<All extends readonly (Closable | undefined)[]>(
  all: All,
): All & Disposable {
  const closeAll = (): void => {
    for (const one of all) one?.close()
  }
  return Object.assign(all, { [Symbol.dispose]: closeAll })
}
