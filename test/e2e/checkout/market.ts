/** What the tests of the checkout share: a file of rules that they can change, and a few steps. */
import { copyFileSync, mkdtempSync, readFileSync, renameSync, rmSync, writeFileSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import type { BuyerClient, PurchaseBody } from '../../../buyer/api.ts'
import { usualRules } from '../../../buyer/config.ts'
import { isCardNumber } from '../../../common/card.ts'
import { isOpen } from '../../../common/purchase-states.ts'
import { createPaymentClient } from '../../../payment-soap/client.ts'
import { paymentConfig, paymentTls } from '../../../payment-soap/config.ts'
import { loadConfig } from '../../../platform/config.ts'
import { ClusterDirectory } from '../../../operations/cluster/directory.ts'
import type { ListedPayment } from '../../../payment-soap/ledger-copy.ts'
import type { ItemRequest, SellerClient } from '../../../seller/api.ts'
import { until } from '../../../platform/until.ts'
import { startCluster, type TestCluster } from '../../../lab/torture/cluster/temporary-cluster.ts'
import { goodCard, lamp } from '../../../operations/demo/people.ts'
import { readLedger } from '../payment-ledger.ts'
import { uniqueName } from '../people.ts'

export type Market = TestCluster & {
  readonly rulesFile: string
  /** Resolves when all buyer servers have read the file, valid or not. */
  useRules(text: string): Promise<void>
}

export async function openMarket(
  flags: readonly string[],
  settings: Readonly<Record<string, string>>,
): Promise<Market> {
  const folder = mkdtempSync(join(tmpdir(), 'agora-rules-'))
  const rulesFile = join(folder, 'rules.yaml')
  copyFileSync(usualRules, rulesFile)
  const environment = { ...settings, ARGON2_MEMORY_KIB: '1024', SCREENING_RULES: rulesFile }
  const cluster = await startCluster({ flags, environment })
  const readings = (): number[] =>
    cluster.report.buyers.map(
      (_, n) =>
        readFileSync(cluster.directory.logPath(`buyer-${n}`), 'utf8').split('screening rules')
          .length,
    )
  return {
    ...cluster,
    rulesFile,
    async useRules(text) {
      const before = readings()
      // Renamed, so that no server reads half of it.
      writeFileSync(`${rulesFile}.new`, text)
      renameSync(`${rulesFile}.new`, rulesFile)
      await until(() => readings().every((count, n) => count > (before[n] ?? 0)), 'they are read')
    },
    async remove() {
      await cluster.remove()
      rmSync(folder, { recursive: true, force: true })
    },
  }
}

/** A file with this one rule. */
export function rule(when: string, then: string, { ifUnknown = 'skip', review = '{}' } = {}) {
  const only = `{name: my rule, when: '${when}', then: ${then}, ifUnknown: ${ifUnknown}}`
  return `review: ${review}\nrules: [${only}]\n`
}

export async function offer(seller: SellerClient, fields: Partial<ItemRequest> = {}) {
  return (await seller.createItem({ ...lamp, name: uniqueName('Lamp'), ...fields })).item
}

/** Resolves as soon as the purchase has ended, or waits. */
export async function begin(buyer: BuyerClient, itemId: string, units = 1, card = goodCard) {
  return await buyer.startPurchase(await buyer.addToCart(itemId, units), card)
}

export async function outcomeOf(buyer: BuyerClient, { id }: PurchaseBody): Promise<PurchaseBody> {
  await until(async () => !isOpen((await buyer.getPurchase(id)).state), `${id} has ended`)
  return await buyer.getPurchase(id)
}

export async function paymentOf({ report }: TestCluster, id: string) {
  const ledger = (await readLedger(report)) as ListedPayment[]
  return ledger.find(({ reference }) => reference === id)
}

/** At the payment service, behind Agora's back. */
export async function voidByHand({ report }: TestCluster, reference: string): Promise<void> {
  const secret = new ClusterDirectory(report.dataDir).readSecret() ?? ''
  const { apiKey } = loadConfig(paymentConfig, { CLUSTER_SECRET: secret }).payment
  const trusted = paymentTls(report.payment, undefined, secret)?.trusted
  const client = createPaymentClient({ url: report.payment, apiKey, trusted, timeoutMs: 30_000 })
  await client.voidPayment(reference).finally(client.close)
}

/** Another valid number for each `n`. None is a test card. */
export function cardNumber(n: number): string {
  const digits = `45${String(n * 7_919).padStart(13, '0')}`
  return [...'0123456789'].map((check) => digits + check).find(isCardNumber) ?? ''
}
