/** What somebody can do who has broken into a server, and has its part of the secret. */
import { randomUUID } from 'node:crypto'
import { expect, it, onTestFinished } from 'vitest'
import { existingCluster } from '../../../operations/cluster/cluster.ts'
import { createCustomersClient } from '../../../db-customers/api.ts'
import { createProductsClient } from '../../../db-products/api.ts'
import { createLogger } from '../../../platform/observability/log.ts'
import { secretFor } from '../../../platform/secrets/cluster-secret.ts'
import type { TestCluster } from '../../../lab/torture/cluster/temporary-cluster.ts'

/** Written out, so that a mistake in a declaration does not change this list. */
const ofOperator = {
  customers: `setTier browsePurchases decideReview deleteAccount listOutbox listItemReports
    closeItemReports changeSettings setLogo setLegalPage removeLegalPage addOperator
    setOperatorPassword removeOperator listOperators getOperatorCredentials
    recordFailedOperatorLogin createOperatorSession checkOperatorSession endOperatorSession
    getOverview findAccounts getManagedAccount setStanding noteStandingTold beginAction endAction
    listActions resendMail recoverAccount addOperatorTotp useOperatorCode removeOperatorTotp
    requireSetup changeFrontPage listLookAlikes recordLostPayment advanceLostPayment
    listLostPayments countLostPayments searchAccounts signUp`.split(/\s+/),
  products: `setItemHidden setSellerStanding getManagedItem listManagedItems getManagedOrder
    listManagedOrders bookSale listBalances getLedgerSums setCommission adjustBalance advanceRun
    creditLostPayment countLostUnits recordSellerPayment sumYear
    listRuns listPayouts markPayout enterPayout unlockPayouts recordPartnerPayment
    listPartnerPayments releaseBankAccount noteFetch replacePicture openPictureGeneration
    copyPictures movePictures checkPictures prunePictures forgetPictures setSetupRule goLive
    setModes listUnsortedMoney getSetAside getPictureHistory agePictureHistory listPictureUploads
    listNeededPictures readPictureObject putPictureBack searchManagedOrders`.split(/\s+/),
}

type Client = Record<string, (request: object, options: object) => Promise<unknown>>

export function keyRules(cluster: () => TestCluster): void {
  /** Resolves with the code of the refusal. */
  function callerWith(role: 'sellers' | 'buyers' | 'partners' | 'operator') {
    const { customerDbs, productGroups, clusterSecret } = existingCluster(
      cluster().report.dataDir,
    ).config
    const secret = role === 'operator' ? clusterSecret : secretFor(role, clusterSecret)
    const shared = { secret, logger: createLogger({ name: role, level: 'silent' }) }
    const clients = {
      customers: createCustomersClient({ members: customerDbs, ...shared }),
      products: createProductsClient({ members: productGroups[0] ?? [], ...shared }),
    }
    onTestFinished(() => Object.values(clients).forEach((client) => void client.close()))
    return (group: keyof typeof clients, name: string, fields: object = {}) => {
      const request = { context: { requestId: randomUUID() }, ...fields }
      const deadline = { atUnixMs: Date.now() + 30_000 }
      return (clients[group] as unknown as Client)[name]?.(request, { deadline }).then(
        () => 'ok',
        ({ code }) => code,
      )
    }
  }

  it.each(['sellers', 'buyers', 'partners'] as const)(
    "of the %s cannot make any of the operator's calls [X2]",
    async (role) => {
      const call = callerWith(role)
      for (const group of ['customers', 'products'] as const) {
        for (const name of ofOperator[group]) {
          expect([name, await call(group, name)]).toEqual([name, 'FORBIDDEN'])
        }
      }
    },
  )

  it('cannot act as the operator in a call that servers share with it [X2]', async () => {
    const [seller, buyer] = [callerWith('sellers'), callerWith('buyers')]
    const operator = callerWith('operator')
    const whole = { refundId: 'r-none', purchaseId: 'p-none', sellerId: 0 }
    const lines = [{ itemId: '1-1', quantity: 1 }]
    const ofHouse = { orderId: 2 ** 40, sellerId: 0, number: 1 }
    const calls = [
      ['customers', 'openRefund', whole, [seller, buyer]],
      ['customers', 'openRefund', { ...whole, reason: 'Why not' }, [seller, buyer]],
      ['customers', 'openRefund', { ...whole, lines }, [seller]],
      ['customers', 'openRefund', { ...whole, lines, sellerId: 7, reason: 'Not mine' }, [seller]],
      ['products', 'shipOrder', ofHouse, [seller, buyer]],
      ['products', 'cancelOrder', ofHouse, [seller, buyer]],
      ['products', 'decideReturn', ofHouse, [seller, buyer]],
      [
        'products',
        'noteBounce',
        { ...ofHouse, bounceId: 'b', outcome: 'recorded' },
        [seller, buyer],
      ],
    ] as const
    for (const [group, name, fields, servers] of calls) {
      for (const call of servers) expect(await call(group, name, fields)).toBe('FORBIDDEN')
      expect(await operator(group, name, fields)).toMatch(/^(PURCHASE|ORDER)_NOT_FOUND$/)
    }
  })
}
