/** Reads items and their units from words, as in `2-1 3 LAMP-RED=2 4006381333931`. */
import { AppError } from '../../common/errors.ts'
import { parseItemId } from '../../common/ids.ts'
import type { Units } from '../../common/stores.ts'
import { type Coded, itemsWithCode, unknownCode } from './codes.ts'

const invalid = (message: string): AppError => new AppError('INVALID_ARGUMENT', { message })

/** ITEM_NOT_FOUND, or INVALID_ARGUMENT if several items have it. */
export function itemWithCode(code: string, items: readonly Coded[]): string {
  return onlyItem(itemsWithCode(code, items), code, 'code')
}

/** The id of the one item that was `found` for `text`. Throws like itemWithCode. */
export function onlyItem(found: readonly Coded[], text: string, what: 'code' | 'name'): string {
  const [only, other] = found
  if (only === undefined) throw new AppError('ITEM_NOT_FOUND', { message: unknownCode(text) })
  if (other === undefined) return only.itemId
  const names = found.map(({ itemId, name }) => `${itemId} (${name})`).join(', ')
  throw invalid(`${text} is the ${what} of ${found.length} items: ${names}. Give the id of one.`)
}

/** In a command, an id always means its item, also if it is the SKU of another one. */
export function itemNamed(word: string, items: readonly Coded[]): string {
  const isId = parseItemId(word) && items.some(({ itemId }) => itemId === word)
  return isId ? word : itemWithCode(word, items)
}

/** No store has that many units, and no GTIN has fewer digits. */
const isUnits = (word: string): boolean => /^\d{1,7}$/.test(word)

/** Without `usual`, each item needs its number. Throws like itemWithCode. */
export function unitsInWords(
  words: readonly string[],
  items: readonly Coded[],
  usual?: number,
): Units[] {
  const isCode = (word: string): boolean => itemsWithCode(word, items).length > 0
  const lines: { word: string; quantity: string | undefined }[] = []
  for (const word of words) {
    const last = lines.at(-1)
    const isOpen = last !== undefined && last.quantity === undefined
    if (isOpen && isUnits(word)) {
      if (usual !== undefined && !parseItemId(last.word) && isCode(word)) {
        const [asUnits, asItem] = [`${last.word}=${word}`, `${last.word}=1 ${word}`]
        throw invalid(`Is ${word} a number of units, or an item? Write ${asUnits} or ${asItem}`)
      }
      last.quantity = word
    } else if (isOpen && /^[-+]?\d*[.,]\d+$|^[-+]\d+$/.test(word) && !isCode(word)) {
      throw invalid(`Units are a whole number, as in: ${last.word} 3. Not: ${word}`)
    } else {
      const [, code = word, quantity] = (!isCode(word) && /^(.+)=(\d+)$/.exec(word)) || []
      lines.push({ word: code, quantity })
    }
  }
  return lines.map(({ word, quantity: typed }) => {
    const itemId = itemNamed(word, items)
    const quantity = typed === undefined ? usual : Number(typed)
    if (quantity === undefined) throw invalid(`How many of ${word}? As in: ${word} 7`)
    if (quantity < (usual ?? 0)) throw invalid(`Give at least ${usual} unit of ${word}.`)
    return { itemId, quantity }
  })
}
