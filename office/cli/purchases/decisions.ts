/** `./agora decide`: the orders that wait for the operator, and the decisions about any order. */
import { orderTroubles } from '../../../common/orders/orders.ts'
import { typedMoney } from '../../../roles/cli/items.ts'
import { describeOrder } from '../../../roles/cli/orders/show.ts'
import { printResult, say } from '../../../roles/cli/output.ts'
import type { ManagedOrderBody } from '../../api/bodies.ts'
import type * as requests from '../../api/order-requests.ts'
import * as decisions from '../../work/order-decisions.ts'
import { getOrder, listOrders } from '../../work/orders.ts'
import { orderColumns } from '../columns.ts'
import type { Connection } from '../connection.ts'
import { section } from '../print.ts'

const titles = {
  late: 'Late orders',
  claim: 'Returns',
  refund: 'Failed refunds',
  dispute: 'Lost disputes',
} as const

export async function list(connection: Connection, limit: number): Promise<void> {
  const pages = await Promise.all(
    orderTroubles.map(async (waiting) => {
      return { waiting, ...(await listOrders(connection.call(), { waiting, limit })) }
    }),
  )
  const sections = pages.flatMap(({ waiting, items }) =>
    section(connection, titles[waiting], items, orderColumns),
  )
  const found = Object.fromEntries(pages.map(({ waiting, items }) => [waiting, items]))
  printResult(connection, found, sections.join('\n\n') || 'No order waits for a decision.')
  if (pages.some(({ next }) => next !== null)) say(`These are the newest ${limit} of each kind.`)
}

async function print(connection: Connection, decided: Promise<ManagedOrderBody>): Promise<void> {
  const order = await decided
  printResult(connection, order, describeOrder(order, connection.currencyDecimals))
}

function amountIn({ call }: Connection, text: string | undefined): number | undefined {
  return text === undefined ? undefined : typedMoney(text, call().office.config).amount
}

export function show(connection: Connection, id: number): Promise<void> {
  return print(connection, getOrder(connection.call(), id))
}

type Typed<Request, Amounts extends string> = Omit<Request, Amounts> &
  Record<Amounts, string | undefined>

export function decideReturn(
  connection: Connection,
  key: { readonly id: number; readonly number: number },
  typed: Typed<requests.VerdictRequest, 'amount'>,
): Promise<void> {
  const verdict = { ...typed, amount: amountIn(connection, typed.amount) }
  return print(connection, decisions.decideReturn(connection.call(), key, verdict))
}

export function refund(
  connection: Connection,
  id: number,
  typed: Typed<requests.OrderRefundRequest, 'amount' | 'postage'>,
): Promise<void> {
  const [amount, postage] = [typed.amount, typed.postage].map((text) => amountIn(connection, text))
  const wanted = { ...typed, amount, postage }
  return print(connection, decisions.refundOrder(connection.call(), id, wanted))
}

export function retry(connection: Connection, id: number, isPaidElsewhere: boolean): Promise<void> {
  return print(connection, decisions.repeatRefunds(connection.call(), id, { isPaidElsewhere }))
}

export function dispute(
  connection: Connection,
  id: number,
  borneBy: requests.DisputeRequest['borneBy'],
): Promise<void> {
  return print(connection, decisions.decideDispute(connection.call(), id, { borneBy }))
}
