/** The till that serves this page. It keeps all sales, and the browser keeps none. */
import { signal } from '@preact/signals'
import type { Money } from '../../common/money.ts'
import { pathWithQuery } from '../../roles/api/http-client.ts'
import type { Receipt, TillView } from '../../seller/till/view.ts'
import { newKey, sleep } from '../kit/client-runtime.ts'
import { toast } from '../kit/frame.tsx'
import { callerWith, keyFromAddress } from '../kit/own-server.ts'
import { hasCode, isUndecided, priceText, problemText } from '../kit/words.ts'

const call = callerWith(keyFromAddress('key of the till'))

export const view = signal<TillView | undefined>(undefined)
/** Why the view may be out of date. */
export const trouble = signal<string | undefined>(undefined)

export const moneyText = (money: Money): string =>
  priceText(money, view.value?.status.currencyDecimals)

export function troubleText(error: unknown): string {
  if (hasCode(error, 'INTERNAL')) return 'The till has failed. Is its disk full?'
  return isUndecided(error) ? 'The till is not responding. Is it running?' : problemText(error)
}

export const toastTrouble = (error: unknown): void => toast(troubleText(error), 'bad')

let loads = 0

async function load(): Promise<void> {
  loads += 1
  const own = loads
  try {
    const path = pathWithQuery('/v1/till', { seen: view.value?.version })
    const changed = await call<TillView | ''>('get', path)
    // An answer that was overtaken would bring back an older view.
    if (changed && own === loads) view.value = changed
    trouble.value = undefined
  } catch (error) {
    trouble.value = troubleText(error)
  }
}

/** Resolves when the view shows the result. */
export async function act<Body>(path: string, body: object): Promise<Body> {
  return await call<Body>('post', path, body).finally(load)
}

export const findReceipt = (number: string): Promise<Receipt> =>
  call('get', `/v1/receipts/${number}`)

/** Send the same one with each attempt, so that a lost answer cannot double a receipt. */
export const newReceiptId = (): string => newKey().replaceAll('-', '').padEnd(8, '0').slice(0, 32)

export async function watchTill(): Promise<never> {
  for (;;) {
    await load()
    await sleep(1_000)
  }
}

const clock = new Intl.DateTimeFormat(undefined, { timeStyle: 'short' })

export const clockText = (iso: string): string => clock.format(new Date(iso))
