/** How a bug is planted, by torture and by the simulators: as an edit to the text of a source. */

/** `file` is relative to the project, or to a simulated core. The edited copy is not type-checked. */
export type SourceEdit = {
  readonly file: string
  readonly find: string
  readonly replace: string
}

/** Throws unless `find` occurs exactly once. */
export function withEdit(source: string, { file, find, replace }: SourceEdit): string {
  const parts = source.split(find)
  if (parts.length !== 2) {
    const times = parts.length - 1
    throw new Error(
      `A planted bug edits ${file} where it says ${JSON.stringify(find)}. That text must occur ` +
        `exactly once there, and occurs ${times} times. Adapt the bug to the changed source.`,
    )
  }
  return parts.join(replace)
}
