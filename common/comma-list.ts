/** Lists that people type with commas, such as the values of an option. A value may have one, too. */

/** Also those of Arabic and Chinese. `\,` is part of a value. */
const separator = /(?<!\\)[,،，]/

/**
 * Each value counts once. If the list has spaces after its commas, a comma inside a number is a
 * decimal one: `38, 38,5, 39`. Without spaces, `38,40` are two values, and a decimal comma needs a
 * unit or a zero: `1,5 l` or `0,5`.
 */
export function listIn(text: string): string[] {
  const isSpaced = /(?<!\\),\s|[،，]/.test(text.trim())
  const escaped = text.replace(/\d+(?:,\d+)+/g, (digits: string, at: number) => {
    const [before, after] = [text.slice(0, at), text.slice(at + digits.length)]
    const startsWord = !/[\p{L}./-]$/u.test(before)
    // Neither `x` in `30,40x50` nor a size as in `1,2XL` is a unit.
    const hasUnit = /^\s?(?!x+[sl]?(?!\p{L}))[\p{L}%°"″]/iu.test(after)
    const isDecimal = isSpaced || (startsWord && (hasUnit || digits.startsWith('0,')))
    return isDecimal && digits.split(',').length === 2 ? digits.replace(',', '\\,') : digits
  })
  const values = escaped.split(separator).map((value) =>
    value
      .replace(/\\([,،，])/g, '$1')
      .trim()
      .replace(/\s+/g, ' '),
  )
  return [...new Set(values)].filter((value) => value !== '')
}

/** A text that listIn() reads as these values. */
export function listText(values: readonly string[]): string {
  const plain = values.join(', ')
  if (listIn(plain).join('\n') === values.join('\n')) return plain
  return values.map((value) => value.replace(/[,،，]/g, '\\$&')).join(', ')
}
