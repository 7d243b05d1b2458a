/**
 * The result of a command is stored with its request id, so it is replicated state. If it held a
 * whole row, a new column would make replicas of two versions store different results, and diverge.
 */

/** These columns of a row, for a result. */
export function columnsOf<Row extends object, const Name extends keyof Row>(
  row: Row,
  names: readonly Name[],
): Pick<Row, Name> {
  const picked = {} as Pick<Row, Name>
  for (const name of names) picked[name] = row[name]
  return picked
}
