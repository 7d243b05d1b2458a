/** Test support: a server with all operations for buyers, until the test ends. */
import { AppError } from '../../common/errors.ts'
import type { Groups } from '../../roles/server/groups.ts'
import { account, goodSession } from '../../roles/testing/fake-groups.ts'
import { roleOptions, serveInTest, testConfig } from '../../roles/testing/role.ts'
import type { Served } from '../../roles/testing/serve.ts'
import { buyerConfig } from '../config.ts'
import { createBuy } from '../../purchases/request/buy.ts'
import type { Checkout } from '../../purchases/request/checkout.ts'
import type { Cancel } from '../../purchases/hosted/cancel.ts'
import type { AwaitOutcome } from '../../purchases/request/outcomes.ts'
import { addBuyerOperations } from '../server/operations.ts'

/** It also knows the name of each seller. */
export const session = {
  ...goodSession(account({ role: 'BUYER' })),
  getAccount: async () => ({ account: account(), replayed: false }),
}

/** Answers with the purchase as it was opened. */
export const onlyOpening: Checkout = {
  run: async ({ open }) => ({ ...(await open()), isRepeat: false }),
  drain: async () => undefined,
}

type Parts = {
  readonly checkout?: Checkout
  readonly cancel?: Cancel
  readonly awaitOutcome?: AwaitOutcome
  readonly variables?: Readonly<Record<string, string>>
}

export function buyerServer(groups: Groups, parts: Parts = {}): Promise<Served> {
  const { checkout = onlyOpening, awaitOutcome = async () => {}, variables } = parts
  const { cancel = () => Promise.reject(new AppError('PURCHASE_NOT_FOUND')) } = parts
  const config = testConfig(buyerConfig, variables)
  const buy = createBuy({ customers: groups.customers, config, checkout, serverName: 'buyer-0' })
  return serveInTest('buyer', config, (api) =>
    addBuyerOperations(api, {
      sendCode: async () => {},
      ...roleOptions('BUYER', groups, config),
      buy,
      cancel,
      awaitOutcome,
    }),
  )
}
