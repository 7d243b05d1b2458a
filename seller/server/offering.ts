/**
 * The operations that offer goods. A seller who is suspended, not approved yet, or being deleted
 * cannot use them, but can still read, remove items, and finish orders.
 */
import { isApplicant } from '../../common/office/standing.ts'
import type { Restriction, Restrictions } from '../../roles/server/restriction.ts'

/** New sellers can get ready while they wait, and correct what they were refused for. */
const unlessWaiting: Restriction = {
  unless: ({ standing, deletion }) => isApplicant(standing) && deletion === '',
}

export const offering: Restrictions = {
  createItem: {},
  createItems: {},
  changePrice: {},
  editItems: {},
  changeUnits: {},
  setPicture: {},
  addPicture: {},
  removePicture: {},
  // Buyers read its note.
  startHoliday: {},
  // An item can only be removed once its stores have none of it.
  setStock: { unless: (_, body) => !(body as { readonly online?: number }).online },
  setShipping: unlessWaiting,
  changeShop: unlessWaiting,
  setShopLogo: unlessWaiting,
}
