/** Every command of the products group. Commands are sent and stored as JSON. */
import type { z } from 'zod'
import type { ConsortiumCommand } from './consortium/fields.ts'
import type { PartnerCommand } from './portals/commands.ts'
import type { StoreCommand } from './stores/commands.ts'
import type * as items from './commands/items.ts'
import type * as purchases from './reservations/calls.ts'

export type CreateItem = z.output<ReturnType<typeof items.createItem>>
export type CreateItems = z.output<ReturnType<typeof items.createItems>>
export type NewItem = Omit<CreateItem, 'type' | 'sellerId' | 'itemsMax' | 'nameMax'>
export type EditItem = z.output<ReturnType<typeof items.editItem>>
export type EditItems = z.output<ReturnType<typeof items.editItems>>
export type Edit = EditItem['edit']
export type ChangePrice = z.output<ReturnType<typeof items.changePrice>>
export type ChangeUnits = z.output<typeof items.changeUnits>
export type SetPicture = z.output<typeof items.setPicture>
export type AddPicture = z.output<typeof items.addPicture>
export type RemovePicture = z.output<typeof items.removePicture>
export type RemoveItems = z.output<typeof items.removeItems>
export type Vote = z.output<typeof items.vote>
export type Reserve = z.output<ReturnType<typeof purchases.reserve>>
export type ReserveLine = Reserve['lines'][number]
export type Confirm = z.output<typeof purchases.confirm>
export type Release = z.output<typeof purchases.release>
export type CountRefund = z.output<typeof purchases.countRefund>

export type ProductsCommand =
  | CreateItem
  | CreateItems
  | EditItem
  | EditItems
  | ChangePrice
  | ChangeUnits
  | SetPicture
  | AddPicture
  | RemovePicture
  | RemoveItems
  | Vote
  | Reserve
  | Confirm
  | Release
  | CountRefund
  | PartnerCommand
  | StoreCommand
  | ConsortiumCommand
