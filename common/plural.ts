/** Regular English plurals. */

/** `unit` or `units`. */
export function plural(count: number, noun: string): string {
  return count === 1 ? noun : `${noun}s`
}

/** `1 unit`, `1,200 units`. */
export function counted(count: number, noun: string): string {
  return `${count.toLocaleString('en')} ${plural(count, noun)}`
}
