/** Keeps what identifies an item unique in a file: its SKU, its handle, or else what it is. */
import { HANDLE_LENGTH_MAX } from '../../../../common/listings.ts'
import type { CatalogueItem } from '../catalogue.ts'
import type { Report } from '../report.ts'
import { shorten } from '../values/text.ts'

export class Identities {
  readonly #report: Report
  /** How often each handle was asked for. */
  readonly #handles = new Map<string, number>()
  readonly #bySku = new Map<string, CatalogueItem>()
  readonly #lines = new Map<string, number>()

  constructor(report: Report) {
    this.#report = report
  }

  /** `wanted`, with a number if another listing has it. */
  newHandle(wanted: string): string {
    let handle = wanted
    while (this.#handles.has(handle)) {
      const count = (this.#handles.get(wanted) ?? 0) + 1
      this.#handles.set(wanted, count)
      handle = `${shorten(wanted, HANDLE_LENGTH_MAX - 8)}-${count}`
    }
    this.#handles.set(handle, 1)
    return handle
  }

  /** The item, without an SKU that is taken. Undefined: it repeats another one, and is refused. */
  admit(given: CatalogueItem): CatalogueItem | undefined {
    const { line, sku } = given
    const owner = sku ? this.#bySku.get(sku) : undefined
    const item = owner === undefined ? given : { ...given, sku: undefined, repeatedSku: sku }
    const key = keyOf(item)
    const isOwnerAgain = owner && !item.id && descriptionOf(owner) === descriptionOf(item)
    const earlier = isOwnerAgain ? owner.line : key && this.#lines.get(key)
    if (earlier) {
      const advice = item.id ? 'empty its id' : `give this one an${sku ? 'other' : ''} sku`
      const message = `describes the same item as line ${earlier}. To add both, ${advice}`
      this.#report.refuse(line, message)
      return undefined
    }
    if (key) this.#lines.set(key, line)
    if (item.sku) this.#bySku.set(item.sku, item)
    if (owner !== undefined) {
      this.#report.tellAbout(line)(
        'changed',
        'sku',
        'imported without its SKU, which an earlier line has',
        sku,
      )
    }
    return item
  }
}

/** By what the next import would know an item, unless that is its SKU or its handle. */
function keyOf(item: CatalogueItem): string | undefined {
  return item.id ?? (item.sku || item.handle ? undefined : descriptionOf(item))
}

function descriptionOf(item: CatalogueItem): string {
  const { name, handle, options, category, keywords = [], condition } = item
  const words = keywords.map((word) => word.toLowerCase()).sort()
  return JSON.stringify([name, handle, options, category, words, condition ?? 'new'])
}
