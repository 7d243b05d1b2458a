/**
 * How far each part of a marketplace has come, by the names of binding.ts: `customers`, `products`,
 * `products2`, … and `ledger`. For a group, it is the last log index that is included. For the
 * ledger, it is its number of payment records.
 */
export type Positions = Readonly<Record<string, number>>
