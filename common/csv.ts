/** Writes CSV for spreadsheets, which must take no text for a formula, a number or a date. */
import { stringify } from 'csv-stringify/sync'

/** The first line of a file. Excel needs the byte order mark to read it as UTF-8. */
export function csvHeader(names: readonly string[]): string {
  return `\ufeff${csvOf([[...names]])}`
}

export function csvOf(rows: string[][]): string {
  return stringify(rows, { record_delimiter: 'windows', quoted_match: /[\r\n;]/ })
}

/** Formulas, and what a spreadsheet would rewrite as a number, a date or a truth value. */
const notKeptAsText = /^[=+\-@＝＋－＠'\s]|\s$|^[\d.,][\d\s.,:/%e+-]*$|^(true|false)$/i
/** `March 2026`, `1-Mar` */
const namedMonth =
  /^(?=.*\d)[\d\s.,/-]*(jan(uary)?|feb(ruary)?|mar(ch)?|apr(il)?|may|june?|july?|aug(ust)?|sep(t|tember)?|oct(ober)?|(nov|dec)(ember)?)[\d\s.,/-]*$/i

/** For every cell with words or an id. An apostrophe in front keeps it text. */
export function asText(text = ''): string {
  return notKeptAsText.test(text) || namedMonth.test(text) ? `'${text}` : text
}

/**
 * For words of others, in a file that is never imported again. A spreadsheet that splits at
 * semicolons ignores quotes in the middle of a line, and begins a cell after each separator.
 */
export function asHarmlessText(text: string): string {
  return asText(text).replace(/([;\t\r\n])(?=[ "]*[=+\-@＝＋－＠])/g, "$1'")
}

/** A cell that begins like a formula, and has more than the digits and signs of a phone number. */
const formula = /(^|[;\t\r\n])(?=[ "]*[=+\-@＝＋－＠])(?![+-][\d ()./-]*(?:$|[;\t\r\n]))/g

/**
 * For a program, which would print an apostrophe. Postcodes and phone numbers stay as they are. Only
 * what could be run as a formula gets one, because somebody may still open it in a spreadsheet.
 */
export function asPlainText(text: string): string {
  return text.replace(formula, "$1'")
}
