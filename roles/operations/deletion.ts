/**
 * The REST operation that takes the request to delete an account. The buyer servers do the erasing,
 * once nothing is open (docs/internals/decisions/0053).
 */
import { z } from 'zod'
import type { Deadline } from '../../common/deadline.ts'
import { AppError } from '../../common/errors.ts'
import { allOf } from '../../common/ledger/entries.ts'
import { formatMoney } from '../../common/money.ts'
import { type DeletionBody, deletion } from '../api/account-bodies.ts'
import * as field from '../api/fields.ts'
import { isAnswered, writeWithPassword } from '../server/accounts/password-check.ts'
import type { RoleServer } from '../server/add-operations.ts'
import { unkeyedContext } from '../server/groups.ts'
import type { RoleOptions } from '../server/process.ts'
import { bearerToken, tokenHash } from '../server/sessions.ts'
import { keyOf } from '../server/writes.ts'
import { ACCOUNTS_TAG, operationsOf } from './define.ts'

const define = operationsOf<RoleServer>(ACCOUNTS_TAG)

const STEP = 'deletion'

const nothingOpen: DeletionBody = { openOrderIds: [], hasPurchasesUnderWay: false }

export const deleteAccount = define.perServer(({ sessions }) => {
  const isSeller = sessions.role === 'SELLER'
  return define({
    route: 'POST /v1/me/deletion',
    summary: 'Delete your account. This cannot be undone',
    description:
      'The account can then only finish its open purchases and orders. Within seconds of the ' +
      'last one, its names, addresses and own words are erased, and its sessions end.',
    session: true,
    idempotent: true,
    body: z.strictObject({ password: field.presentPassword }),
    replies: { 202: { description: 'What the deletion waits for now', schema: deletion } },
    problems: isSeller ? ['WRONG_PASSWORD', 'BALANCE_OPEN'] : ['WRONG_PASSWORD'],
    async run(call, options) {
      const { request, body, deadline } = call
      // Keys belong to the session here, because a repeat may find the account erased.
      const idempotency = keyOf(request, tokenHash(bearerToken(request)).toString('hex'), options)
      try {
        const { accountId, replayed } = await writeWithPassword(call, options, {
          password: body.password,
          step: STEP,
          idempotency,
          async write(proof, accountId) {
            // A repeat has no hash. It gets the first answer, whatever was sold since.
            const isNew = proof.checkedHash !== ''
            if (isSeller && isNew) await refuseOpenBalance(accountId, options, deadline)
            return await options.groups.customers.askForDeletion(proof, { deadline })
          },
        })
        const open = await closeBusiness(accountId, options, deadline).catch(throwAsIndefinite)
        return { status: 202, body: open, replayed }
      } catch (error) {
        const hasNoSession = error instanceof AppError && error.code === 'UNAUTHENTICATED'
        if (hasNoSession && (await isAnswered(idempotency.requestIdFor(STEP), options, deadline))) {
          return { status: 202, body: nothingOpen, replayed: true }
        }
        throw error
      }
    },
  })
})

/** A sale may still come in between. Then the erasing waits for its money. */
async function refuseOpenBalance(
  sellerId: number,
  { groups, config: { currency, currencyDecimals } }: RoleOptions,
  deadline: Deadline,
): Promise<void> {
  const { totals, bank } = await groups.products.getBalance({ context: {}, sellerId }, { deadline })
  const { pending, available, inTransit } = allOf(totals ?? {})
  if (pending + available === 0 && inTransit === 0) return
  const text = (amount: number): string => formatMoney({ amount, currency }, currencyDecimals)
  const payout = bank ? 'wait for a payout' : 'enter a bank account, and wait for a payout'
  const open = [
    pending !== 0 &&
      `${text(pending)} is pending: finish your orders, and wait for the holding time.`,
    available > 0 && `${text(available)} is available: ${payout}.`,
    available < 0 && `You owe ${text(-available)}: ask the marketplace how to settle it.`,
    inTransit !== 0 && `${text(inTransit)} is in transit: wait until that payout is paid.`,
  ].filter(Boolean)
  const message = `Your account still has a balance, so nothing was deleted. ${open.join(' ')}`
  throw new AppError('BALANCE_OPEN', { message })
}

/** Takes a seller's items off sale, and returns what is still open. */
async function closeBusiness(
  id: number,
  { groups: { customers, products }, sessions }: RoleOptions,
  deadline: Deadline,
): Promise<DeletionBody> {
  const role = sessions.role === 'SELLER' ? 'seller' : 'buyer'
  if (role === 'seller') {
    await products.closeSeller({ context: unkeyedContext(), sellerId: id }, { deadline })
  }
  // Purchases come first, because one that completes meanwhile has its orders by then.
  const latest = { buyerId: id, limit: field.PAGE_LIMIT_MAX }
  const bought = role === 'buyer' ? await customers.listPurchases(latest, { deadline }) : undefined
  const isBuying = bought?.purchases.some(
    ({ state }) => state !== 'COMPLETED' && state !== 'FAILED',
  )
  const open = await products.getOpenBusiness({ account: { role, id } }, { deadline })
  return { openOrderIds: open.orderIds, hasPurchasesUnderWay: isBuying || open.holdsUnits }
}

/** The deletion has begun, so the caller must not be told that the request had no effect. */
function throwAsIndefinite(cause: unknown): never {
  if (!(cause instanceof AppError)) throw cause
  throw new AppError('UNAVAILABLE', { message: cause.message, definite: false, cause })
}
