/** The page's own server. It asks the products groups, and for a statement also the partner. */
import { type Currency, formatMoney } from '../../common/money.ts'
import type { Freed, Overview, Statement } from '../../consortium/views.ts'
import { callerWith, keyFromAddress } from '../kit/own-server.ts'

const call = callerWith(keyFromAddress('key of the partners page'), 60_000)

const pathOf = (name: string): string => `/v1/partners/${encodeURIComponent(name)}`

export const readOverview = (): Promise<Overview> => call('get', '/v1/partners')

export const readStatement = (name: string, month: string): Promise<Statement> =>
  call('get', `${pathOf(name)}/statements/${month}`)

export const revoke = (name: string): Promise<Freed> => call('post', `${pathOf(name)}/revoke`)

/** Null until the marketplace has a name. */
export const readOwnLine = (): Promise<{ line: string | null }> => call('get', '/v1/line')

export const nameMarketplace = (name: string): Promise<unknown> =>
  call('post', '/v1/name', { name })

export const addPartner = (line: string): Promise<{ name: string }> =>
  call('post', '/v1/partners', { line })

export const changePartner = (
  name: string,
  change: { readonly urls: readonly string[]; readonly key: string; readonly units: string },
): Promise<unknown> => call('post', `${pathOf(name)}/change`, change)

export const removePartner = (name: string): Promise<Freed> =>
  call('post', `${pathOf(name)}/remove`)

export const resumePartners = (): Promise<unknown> => call('post', '/v1/resume')

/** As in the terminal, so that amounts can be compared with those of a statement there. */
export const moneyIn =
  ({ currency, currencyDecimals }: Currency) =>
  (amount: number) =>
    formatMoney({ amount, currency }, currencyDecimals)
