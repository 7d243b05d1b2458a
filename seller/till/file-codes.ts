/** Finds the codes in a file that a spreadsheet may have made of another item's code. */
import { AppError } from '../../common/errors.ts'
import { originalsFinder } from '../../common/spreadsheet.ts'
import { type Coded, currentOf, itemsWithCode } from './codes.ts'

/** Returns a warning if the cell can be read as it stands, and throws ITEM_NOT_FOUND if not. */
export type CodeCheck = (cell: string, readAs: 'item' | 'units' | 'nothing') => string | undefined

/** `cells`: all of the file. If one has zeros in front, no spreadsheet has dropped any. */
export function codeCheck(cells: readonly string[], items: readonly Coded[]): CodeCheck {
  const codes = items.flatMap((item) =>
    [item.itemId, item.sku, item.barcode].flatMap((code) =>
      code ? { code: code.trim(), item } : [],
    ),
  )
  const owners = Map.groupBy(codes, ({ code }) => code)
  const originalsOf = originalsFinder(owners.keys())
  const hasKeptZeros = cells.some((cell) => /^0\d+$/.test(cell))
  return (cell, readAs) => {
    if (hasKeptZeros && readAs !== 'nothing' && /^\d{1,15}$/.test(cell)) return undefined
    const originals = originalsOf(cell).flatMap((code) => owners.get(code) ?? [])
    if (originals.length === 0) return undefined
    const found = readAs === 'item' ? itemsWithCode(cell, items) : []
    const current = new Set(currentOf([...found, ...originals.map(({ item }) => item)]))
    const others = originals.filter(({ item }) => current.has(item) && !found.includes(item))
    if (others.length === 0) return undefined
    const names = others.slice(0, 3).map(({ code, item }) => `${code} (${item.name})`)
    const made = `what a spreadsheet has made of ${names.join(' or ')}`
    if (readAs !== 'nothing') {
      const reading = readAs === 'item' ? 'the item that it names' : 'a number of units'
      return `${cell} is read as ${reading}, but may also be ${made}.`
    }
    const message = `This store has no item ${cell}. If it is ${made}, write that.`
    throw new AppError('ITEM_NOT_FOUND', { message })
  }
}
