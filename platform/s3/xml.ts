/** Reads those answers of S3 for which s3mini has no call. */

/** The contents of the elements with this name, at any depth. S3 nests none in its namesake. */
export function elementsOf(name: string, xml: string): string[] {
  const elements = xml.matchAll(new RegExp(`<${name}(?:\\s[^>]*)?(?<!/)>(.*?)</${name}>`, 'gs'))
  return [...elements].map(([, contents = '']) => contents.trim()).filter((one) => one !== '')
}

/** The text of the first element with this name. Empty if there is none. */
export function textOf(name: string, xml: string): string {
  const [text = ''] = elementsOf(name, xml)
  return text.replace(/&(?:#(x?[\da-f]+)|(\w+));/gi, (entity, number, word) =>
    number ? String.fromCodePoint(Number(`0${number}`)) : (entities[word] ?? entity),
  )
}

const entities: Readonly<Record<string, string>> = {
  amp: '&',
  lt: '<',
  gt: '>',
  quot: '"',
  apos: "'",
}
