/**
 * Amounts in Agora's minor units and in Stripe's, which differ for some currencies
 * (docs.stripe.com/currencies). An amount that does not fit is refused, never rounded.
 */
import {
  type Currency,
  formatMoney,
  isIsoCurrency,
  type Money,
  standardDecimals,
} from '../../common/money.ts'

const withoutDecimals = 'BIF CLP DJF GNF JPY KMF KRW MGA PYG RWF VND VUV XAF XOF XPF'.split(' ')
/** They have lost their decimals, but Stripe still wants two. */
const withTwoZeros = ['ISK', 'UGX']
/** The last digit of an amount must be 0. */
const withThreeDecimals = 'BHD JOD KWD OMR TND'.split(' ')
/** Units of account, and currencies of countries that Stripe does not serve. */
const neverCharged = 'BOV CHE CHW COU MXV USN XAD CUP IRR KPW'.split(' ')

function decimalsAtStripe(currency: string): number {
  if (withoutDecimals.includes(currency)) return 0
  return withThreeDecimals.includes(currency) ? 3 : 2
}

/** Why no marketplace in this currency can use Stripe. An account may lack further ones. */
export function currencyProblem(currency: string): string | undefined {
  const isListed = [...withoutDecimals, ...withTwoZeros, ...withThreeDecimals].includes(currency)
  const isUnitKnown = isListed || standardDecimals(currency) === 2
  const isCharged = isUnitKnown && isIsoCurrency(currency) && !neverCharged.includes(currency)
  return isCharged ? undefined : `it does not charge in ${currency}`
}

/** In our minor units. Stripe takes only multiples of it. */
export function smallestStep({ currency, currencyDecimals }: Currency): number {
  const usable = Math.min(2, decimalsAtStripe(currency))
  return 10 ** Math.max(0, currencyDecimals - usable)
}

/** Undefined: Stripe cannot express it. */
export function toStripe({ amount, currency }: Money, ours: Currency): number | undefined {
  if (currency !== ours.currency || amount % smallestStep(ours) !== 0) return undefined
  const converted = shifted(amount, decimalsAtStripe(currency) - ours.currencyDecimals)
  return Number.isSafeInteger(converted) ? converted : undefined
}

/**
 * Exact for all that Agora has asked for. A refund in Stripe's Dashboard can have a fraction of our
 * minor unit. That is shown as a whole one, and never booked.
 */
export function fromStripe(amount: number, code: string, ours: Currency): Money {
  const currency = code.toUpperCase()
  const decimals = currency === ours.currency ? ours.currencyDecimals : standardDecimals(currency)
  return { amount: Math.ceil(shifted(amount, decimals - decimalsAtStripe(currency))), currency }
}

const shifted = (amount: number, digits: number): number =>
  digits < 0 ? amount / 10 ** -digits : amount * 10 ** digits

/** For the buyer. `parts` may be refunded one by one, so each must fit, too. */
export function amountProblem(
  total: Money,
  parts: readonly Money[],
  ours: Currency,
): string | undefined {
  const unfit = [...parts, total].find((money) => toStripe(money, ours) === undefined)
  if (unfit === undefined) return undefined
  const shown = (money: Money): string => formatMoney(money, ours.currencyDecimals)
  const step = shown({ amount: smallestStep(ours), currency: ours.currency })
  return `${shown(unfit)} cannot be paid by card: prices and postage must be multiples of ${step}.`
}
