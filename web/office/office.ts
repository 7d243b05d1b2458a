/** The client of the office, and what its server has told the page. */
import { signal } from '@preact/signals'
import { createOfficeClient } from '../../office/api/client.ts'
import type { OfficeSettings, SettingsBody } from '../../office/api/marketplace-bodies.ts'
import { applyBrand } from '../kit/brand/brand.tsx'
import { clientOptions } from '../kit/market.ts'
import { readSettings } from '../kit/settings.ts'
import { loadWithheldPicturesAs } from '../kit/withheld.ts'

export const office = createOfficeClient(clientOptions)
loadWithheldPicturesAs(office)

/** Calls an operation by its route. The compiler checks the call against its declaration. */
export const { call } = office

export const site = readSettings<OfficeSettings>()

export const categoryNames = signal(site.categoryNames)

/** Makes this page follow the settings that it has just changed. */
export function adopt({ name, colour, logo, pages, categories }: SettingsBody): void {
  applyBrand({ name, pages, ...(colour && { colour }), ...(logo && { logo }) })
  categoryNames.value = Object.fromEntries(categories.map(({ id, name }) => [id, name]))
}
