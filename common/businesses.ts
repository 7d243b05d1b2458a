/**
 * At the portals, each business has its own clients and orders, with its own ids. So the key of
 * such a row is the name of the business, a tab, and the id. No id has a tab. A row whose key is
 * only an id is *shared*: all businesses see it.
 */

/** It is also a level of MQTT topics. It is too short for a usual key to be mistaken for it. */
export const businessPattern = /^[a-z][a-z0-9-]{0,23}$/
export const businessRule = 'up to 24 small letters, digits and hyphens, beginning with a letter'

/** `business`: undefined for a shared row, and for a caller whose key has no name. */
export type BusinessId = { readonly business?: string | undefined; readonly id: string }

export const keyOfId = ({ business, id }: BusinessId): string =>
  business === undefined ? id : `${business}\t${id}`

export function idOfKey(key: string): BusinessId {
  const tab = key.indexOf('\t')
  return tab === -1 ? { id: key } : { business: key.slice(0, tab), id: key.slice(tab + 1) }
}

/** The keys of the rows that a business can mean by an id. Its own comes first. */
export function keysVisibleAs({ business, id }: BusinessId): string[] {
  return business === undefined ? [id] : [keyOfId({ business, id }), id]
}
