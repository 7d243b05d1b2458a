/** `./agora decide`: the orders that wait for the operator, and the decisions about any order. */
import { orderTroubles } from '../../../common/orders/orders.ts'
import { UsageError } from '../../../roles/cli/failures.ts'
import { typedMoney } from '../../../roles/cli/items.ts'
import { followRetry, sayWhereOutcomeIs } from '../../../roles/cli/orders/refund-outcome.ts'
import { describeOrder } from '../../../roles/cli/orders/show.ts'
import { printResult, say } from '../../../roles/cli/output.ts'
import type { ManagedOrderBody } from '../../../office/api/bodies.ts'
import type * as requests from '../../../office/api/order-requests.ts'
import * as decisions from '../../../office/work/order-decisions.ts'
import { getOrder, listOrders } from '../../../office/work/orders.ts'
import { orderColumns } from '../../../office/cli/columns.ts'
import type { Connection } from '../connection.ts'
import { section } from '../../../office/cli/print.ts'

const titles = {
  late: 'Late orders',
  claim: 'Returns',
  refund: 'Unpaid refunds',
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

export const showCommand = (id: number): string => `./agora decide show ${id}`

export function show(connection: Connection, id: number): Promise<void> {
  return print(connection, getOrder(connection.call(), id))
}

type Typed<Request, Amounts extends string> = Omit<Request, Amounts> &
  Record<Amounts, string | undefined>

export async function decideReturn(
  connection: Connection,
  key: { readonly id: number; readonly number: number },
  typed: Typed<requests.VerdictRequest, 'amount'>,
): Promise<void> {
  const verdict = { ...typed, amount: amountIn(connection, typed.amount) }
  await print(connection, decisions.decideReturn(connection.call(), key, verdict))
  if (typed.state === 'refunded') sayWhereOutcomeIs(connection, showCommand(key.id))
}

export async function retry(
  connection: Connection,
  id: number,
  request: requests.RepaymentRequest,
): Promise<void> {
  const { isPaidElsewhere, reference } = request
  if (reference !== undefined && !isPaidElsewhere) {
    throw new UsageError('--reference needs --paid-elsewhere.')
  }
  await followRetry(connection, {
    decided: await decisions.repeatRefunds(connection.call(), id, request),
    getOrder: () => getOrder(connection.call(), id),
    show: showCommand(id),
    isPaidElsewhere,
  })
}

export function dispute(
  connection: Connection,
  id: number,
  borneBy: requests.DisputeRequest['borneBy'],
): Promise<void> {
  return print(connection, decisions.decideDispute(connection.call(), id, { borneBy }))
}
