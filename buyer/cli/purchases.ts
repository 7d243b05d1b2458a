/** The commands that buy the cart and show purchases. */
import type { Command } from 'commander'
import type { ZodType } from 'zod'
import type { Card } from '../../common/card.ts'
import { shallowJsonIn } from '../../common/json.ts'
import { formatMoney, unitsIn } from '../../common/money.ts'
import { isOpen } from '../../common/purchase-states.ts'
import { readSecret, validateWith } from '../../platform/terminal/secrets.ts'
import { readTextOrInput } from '../../platform/text-file.ts'
import { ApiProblem } from '../../roles/api/api-problem.ts'
import type { CliContext } from '../../roles/cli/context.ts'
import { UsageError } from '../../roles/cli/failures.ts'
import { limitOption } from '../../roles/cli/lists.ts'
import {
  describeFields,
  moneyColumn,
  pagePrinter,
  printResult,
  say,
  type ShownColumn,
  shownTime,
} from '../../roles/cli/output.ts'
import { examples } from '../../roles/cli/program.ts'
import type { BuyerClient, CartBody, PurchaseBody, SeenCart } from '../api.ts'
import { needsAccepting, sayBoughtTogether, sayOtherPurchases, sayProblems } from './cart.ts'
import { buyWithProgress, waitingFor } from './waiting.ts'

type Context = CliContext<BuyerClient>

const purchaseColumns: readonly ShownColumn<PurchaseBody>[] = [
  { title: 'purchase', value: ({ id }) => id, idOf: 'purchase' },
  { title: 'when', value: ({ transitions }) => shownTime(transitions[0]?.at ?? '') },
  { title: 'state', value: ({ state }) => state },
  { title: 'lines', value: ({ lines }) => String(lines.length), align: 'right', mayDrop: true },
  moneyColumn('total', ({ total }) => total),
  { title: 'refunded', value: refundedText, align: 'right', mayDrop: true },
  { title: 'card', value: ({ card }) => `…${card.last4}` },
]

export const printPurchases = pagePrinter(purchaseColumns)

function refundedText({ lines, total }: PurchaseBody, decimals: number | undefined): string {
  const amount = lines.reduce((sum, { price, refunded }) => sum + price.amount * refunded, 0)
  return amount > 0 ? formatMoney({ ...total, amount }, decimals) : ''
}

const cardFileHelp = 'JSON {name, number, expiration, securityCode}; - is standard input'

export function addPurchaseCommands(program: Command, context: () => Context): void {
  program
    .command('buy')
    .description('buy everything in the cart; asks for a card')
    .option('--card-file <file>', cardFileHelp)
    .option('--again', 'also buy what another session is buying, or has bought, of the saved cart')
    .addHelpText('after', examples('buy', 'buy --card-file card.json'))
    .action(async ({ cardFile, again = false }) => {
      if (context().inPrompt && cardFile === '-') {
        throw new UsageError('The prompt reads standard input, so the card must be in a file.')
      }
      const { shownCart } = context()
      // With a card file nobody is asked, so only what was shown before counts.
      const seen: SeenCart & Pick<CartBody, 'otherPurchases'> =
        cardFile !== undefined && shownCart !== undefined && !again
          ? shownCart
          : await showWhatIsBought(context(), again)
      const inAdditionTo = again ? seen.otherPurchases?.map(({ purchaseId }) => purchaseId) : []
      const card = await readCard(cardFile)
      const order = { seen: await atShownPrices(context(), seen), card, inAdditionTo }
      const purchase = await buyWithProgress(context(), order)
      context().seen.add('purchase', purchase.id)
      const total = formatMoney(purchase.total, context().currencyDecimals)
      const text = `Bought for ${total}; purchase ${purchase.id}.`
      printResult(context(), purchase, text)
      sayBoughtTogether(context(), purchase.boughtTogether)
    })

  program
    .command('purchases')
    .description('list your purchases, newest first')
    .addOption(limitOption())
    .action(async ({ limit }) => {
      const page = await context().client.listPurchases({ limit })
      printPurchases(context(), page, 'You have not bought anything yet.')
    })

  program
    .command('purchase <purchase>')
    .description('show one of your purchases, with its steps')
    .action(async (id: string) => {
      const purchase = await context().client.getPurchase(id)
      context().seen.add('purchase', purchase.id)
      printResult(context(), purchase, describePurchase(purchase, context().currencyDecimals))
    })
}

/**
 * Shows what the buyer is about to pay for, before asking for the card. Throws CART_EMPTY;
 * CART_CHANGED when another cart was shown before, because people do not compare totals; and
 * PRICE_CHANGED for an item that was renamed, because no card could buy it. Unless it is meant
 * `again`, it also throws what the server would for a cart that has other purchases.
 */
async function showWhatIsBought(context: Context, again: boolean): Promise<CartBody> {
  const { client, shownCart } = context
  const cart = await client.cart()
  if (cart.lines.length === 0) {
    throw new ApiProblem(409, { code: 'CART_EMPTY', detail: 'The cart is empty.' })
  }
  if (shownCart !== undefined && shownCart.version !== cart.version) throw cartChanged()
  context.shownCart = cart
  sayOtherPurchases(context, cart)
  const [other] = cart.otherPurchases ?? []
  if (other !== undefined && !again) {
    const { purchaseId, itemIds, completed } = other
    const code = completed ? 'ALREADY_BOUGHT' : 'PURCHASE_IN_PROGRESS'
    const detail = 'Nothing was bought a second time.'
    throw new ApiProblem(409, { code, detail, purchaseId, itemIds })
  }
  const units = unitsIn(cart.lines)
  const total = formatMoney(cart.total, context.currencyDecimals)
  say(`Buying ${units} ${units === 1 ? 'unit' : 'units'} for ${total}.`)
  sayProblems(cart)
  if (cart.problems.some(({ renamed }) => renamed)) {
    const detail = 'An item has changed since it went into the cart. Nothing was bought.'
    throw new ApiProblem(409, { code: 'PRICE_CHANGED', detail })
  }
  return cart
}

/**
 * Buyers never pay more than the cart says. If it has said that a price fell, they accept the lower
 * one first, so that it cannot rise again meanwhile. Throws CART_CHANGED if it already has.
 */
async function atShownPrices({ client }: Context, seen: SeenCart): Promise<SeenCart> {
  if (seen.pricesVersion === seen.version) return seen
  // Nobody accepts a higher price or another name just by buying: PRICE_CHANGED will say so.
  if (needsAccepting(await client.cart())) return seen
  const accepted = await client.acceptPrices(seen)
  // During an upgrade, the servers accept any prices.
  if (accepted.version !== seen.pricesVersion) throw cartChanged()
  return accepted
}

function cartChanged(): ApiProblem {
  const detail = 'The cart has changed since it was shown. Nothing was bought.'
  return new ApiProblem(409, { code: 'CART_CHANGED', detail })
}

function describePurchase(purchase: PurchaseBody, decimals: number | undefined): string {
  const lines = purchase.lines.map(
    ({ quantity, itemId, name, price, soldBy }) =>
      `${quantity} × ${itemId}${name === null ? '' : ` ${name}`} at ${formatMoney(price, decimals)}` +
      (soldBy ? `, sold by ${soldBy}` : ''),
  )
  const refunds = purchase.refunds.flatMap(
    ({ createdAt, total, lines, state, reason, failure }) => {
      const units = lines.map(({ quantity, itemId }) => `${quantity} × ${itemId}`).join(', ')
      const what = `${shownTime(createdAt)} ${formatMoney(total, decimals)} for ${units}: ${state}`
      return [what, reason, failure].filter((text) => text !== undefined)
    },
  )
  return describeFields({
    purchase: purchase.id,
    state: isOpen(purchase.state) ? `${purchase.state}: ${waitingFor(purchase)}` : purchase.state,
    ...(purchase.failure === null ? {} : { failure: purchase.failure.message }),
    lines,
    total: formatMoney(purchase.total, decimals),
    ...(refunds.length === 0 ? {} : { refunds }),
    card: `…${purchase.card.last4}`,
    steps: purchase.transitions.map(({ state, at }) => `${shownTime(at)} ${state}`),
  })
}

const cardFields = ['name', 'number', 'expiration', 'securityCode'] as const

/**
 * Reads a card from a file or from standard input (`-`), or asks for it on a terminal. Throws
 * UsageError when there is none. The server validates it, and understands fields as people write
 * them.
 */
async function readCard(file: string | undefined): Promise<Card> {
  if (file !== undefined) return parseCard(await readTextOrInput(file))
  const source = { file: undefined, flag: '--card-file FILE' }
  if (process.stdin.isTTY !== true) {
    throw new UsageError('A card is needed: --card-file FILE (- is standard input).')
  }
  const { input } = await import('@inquirer/prompts')
  const { name, number, expiration, securityCode } = (await import('../api/payment-card.ts'))
    .paymentCard.shape
  const ask = (message: string, rule: ZodType): Promise<string> =>
    input({ message, validate: validateWith(rule) }, { output: process.stderr })
  return {
    name: await ask('Name on the card', name),
    number: await readSecret('Card number', { ...source, rule: number }),
    expiration: await ask('Expiration (MM/YY)', expiration),
    securityCode: await readSecret('Security code', { ...source, rule: securityCode }),
  }
}

function parseCard(text: string): Card {
  const card = shallowJsonIn(text)
  // The error must not repeat the text, which may contain a card number.
  if (card === undefined) throw new UsageError('The card is not JSON.')
  const given = (card ?? {}) as Partial<Record<(typeof cardFields)[number], unknown>>
  const missing = cardFields.filter((field) => typeof given[field] !== 'string')
  if (missing.length > 0)
    throw new UsageError(`The card needs these fields, as strings: ${missing.join(', ')}.`)
  const { name, number, expiration, securityCode } = given as Card
  return { name, number, expiration, securityCode }
}
