/** Has the browser download a file that a page has made. */

/** A browser may ask where to save the file before it reads it. */
const keptForMs = 10 * 60_000

export function saveFile(name: string, content: Blob): void {
  const href = URL.createObjectURL(content)
  Object.assign(document.createElement('a'), { href, download: name }).click()
  setTimeout(() => URL.revokeObjectURL(href), keptForMs)
}
