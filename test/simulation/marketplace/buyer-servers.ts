/** The buyer servers of a scenario: one for each request, and those that run recovery. */
import { createPaymentWatch } from '../../../purchases/hosted/watch.ts'
import { startRecovery } from '../../../purchases/recovery.ts'
import { purchaseIn } from '../../../purchases/groups/records.ts'
import { finishPurchase } from '../../../purchases/request/finish.ts'
import { ANSWER_WITHIN_MS, CLAIM_SECONDS, DRIVE_WITHIN_MS } from '../../../purchases/timing.ts'
import { Turns } from '../../../purchases/request/turns.ts'
import { AppError, isRetryable } from '../../../common/errors.ts'
import { page } from './hosted/plan.ts'
import { ModelServer } from './network.ts'
import { paysAtPickup, type Request, tokenOf } from './scenario.ts'
import type { Told } from './verdict.ts'
import type { World } from './world.ts'

/** A copy's first request may overtake its login, and any request the choice of a pickup. */
const refusals = [
  'CART_EMPTY',
  'PURCHASE_IN_PROGRESS',
  'UNAUTHENTICATED',
  'QUANTITY_LIMIT',
  'UNDELIVERABLE',
]

const card = { name: 'A', number: '4242424242424242', expiration: '12/99', securityCode: '123' }

type Buying = { readonly index: number; readonly n: number; readonly request: Request }

/** Does what a buyer server does for POST /v1/purchases. */
export async function buy(
  world: World,
  { index, n, request }: Buying,
  told: Told[],
): Promise<void> {
  const purchaseId = `p-${index}-${request.key}`
  const { diesAfter, stall } = request
  const server = new ModelServer(`buyer-${index}-${n}`, world.network.time, diesAfter, stall)
  const claimedBy = server.name
  const opening = {
    context: { requestId: `open-${purchaseId}`, fingerprint: '', keepForADay: true },
    tokenHash: tokenOf(index),
    purchaseId,
    claimedBy,
    claimSeconds: CLAIM_SECONDS,
  }
  const turns = turnsOf(server, world)
  const { busyForMs } = request
  const queue = busyForMs === undefined ? undefined : { max: world.scenario.queueMax }
  const answerBy = { atUnixMs: server.nowMs() + ANSWER_WITHIN_MS }
  try {
    const [customers, by] = [world.customersFrom(server), { deadline: answerBy }]
    const { hosted } = world.scenario
    const isAtPickup = paysAtPickup(world.scenario, purchaseId)
    const open = () => {
      if (isAtPickup) return customers.openPickupPurchase({ ...opening, mode: 'test' }, by)
      return hosted
        ? customers.openHostedPurchase({ ...opening, ...page, unitsMax: hosted.unitsMax }, by)
        : customers.openPurchase({ ...opening, cardLast4: '4242', cardTag: '4242aa' }, by)
    }
    const finished = await finishPurchase({
      purchase: purchaseIn(await open()),
      claimedBy,
      card: hosted || isAtPickup ? undefined : card,
      permit: { queue, end: () => undefined },
      ports: { ...world.portsFrom(server), hasDied: async () => request.suspectsFirst === true },
      report: () => undefined,
      deadline: { atUnixMs: server.nowMs() + DRIVE_WITHIN_MS, requestId: claimedBy },
    })
    if (finished?.state === 'queued') void server.sleep(busyForMs ?? 0).then(() => turns.notice())
    if (finished) told.push({ purchaseId, code: finished.failure?.code ?? finished.state })
  } catch (error) {
    if (!(error instanceof AppError)) throw error
    // The purchase was not opened, or it is not known whether it was.
    if (!refusals.includes(error.code) && !isRetryable(error)) throw error
  }
}

/** A server that runs recovery. One second after it has died, a new one starts. */
export function recoverUntil(diesAfter: number, world: World): void {
  const { network, watch, portsFrom, payers, scenario } = world
  const report = (id: string, error: unknown): void => {
    if (!(error instanceof AppError)) watch.complain(`${id} was not recovered: ${error}`)
  }
  const begin = (server: ModelServer): void => {
    const own = { ports: portsFrom(server), claimedBy: server.name, report }
    startRecovery({
      ...own,
      turns: turnsOf(server, world),
      watch: payers && createPaymentWatch({ ...own, turn: { index: 0, count: 1 } }),
      onError: (error) => watch.complain(`recovery: ${error}`),
    })
  }
  const first = new ModelServer('recovery', network.time, diesAfter)
  begin(first)
  const restart = (): void => {
    if (first.isAlive) {
      network.time.after(1_000, restart)
      return
    }
    // Nobody else refunds, and no request is late. So this may as well have taken a day.
    const isAlone = scenario.recovering.length === 1 && scenario.mishapRate === 0
    if (isAlone) payers?.stripe.account.forgetKeys()
    begin(new ModelServer('recovery-again', network.time))
  }
  restart()
}

function turnsOf(server: ModelServer, { scenario, watch, portsFrom }: World): Turns {
  const report = (id: string, error: unknown): void => {
    if (!(error instanceof AppError)) watch.complain(`${id} was not served: ${error}`)
  }
  const { queueMax } = scenario
  return new Turns({
    ports: portsFrom(server),
    atOnce: 2,
    queueMax,
    claimedBy: server.name,
    report,
  })
}
