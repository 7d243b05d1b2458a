/** Refuses what a later release has stored. docs/reference/releases.md lists the formats. */

/** The data is sound, and must stay as it is. */
export class NewerData extends Error {
  override readonly name = 'NewerData'
}

/**
 * Call it before anything is changed. `what` begins the sentence: a path, or "The log".
 * Throws NewerData.
 */
export function refuseNewer(
  what: string,
  { found, known }: { readonly found: number; readonly known: number },
): void {
  if (found <= known) return
  throw new NewerData(
    `${what} is of version ${found} and this Agora reads versions up to ${known}, so use the ` +
      'newer Agora that wrote it.',
  )
}
