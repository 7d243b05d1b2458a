/** Balances and payouts, also after a restore, and payments at Stripe. */
import { lineOf, loseAtStripe, refundAtStripe } from '../../../e2e/lost-payments.ts'
import { checkoutIdOf, type StandIn } from '../../../stripe/stand-in.ts'
import type { Output } from '../shell.ts'
import { firstOf, reason, reference, type Scene } from './scene.ts'

const setBank = ({ seller, password }: Scene, number: string): Promise<Output> =>
  seller('bank-account set', number, '--holder', 'Ada', '--bank-code', '01100', ...password)

/** It leaves 20.00 available. */
export async function money(scene: Scene): Promise<void> {
  const { agora, seller, file } = scene
  await agora('commission set', 'ada', 7.5)
  await agora('commission show')
  await agora('commission show', 'ada')
  await agora('commission reset', 'ada')
  await agora('balances adjust', 'ada', '--add', 20, ...reason)
  // Without a bank account, the seller is left out.
  await agora('balances sums')
  await agora('payouts run')
  await setBank(scene, '000123456789')
  await payouts(scene)
  for (const view of ['balance', 'payouts', 'bank-account', 'bank-account show']) await seller(view)
  const month = firstOf(await seller('ledger')).at?.slice(0, 7)
  await seller('statement', month, file('statement.csv'))
  await agora('balances statement', 'ada', month, file('statement-of-ada.csv'))
  await agora('balances list')
  await agora('balances show', 'ada')
  await agora('balances ledger', 'ada')
  await agora('audit')
  await agora('settle')
}

async function payouts(scene: Scene): Promise<void> {
  const { agora, file } = scene
  const makeRun = async (): Promise<string[]> => {
    const { run } = await agora('payouts run')
    return [run?.id, firstOf(await agora('payouts list', run?.id)).id]
  }
  const [, unwanted] = await makeRun()
  await agora('payouts cancel', unwanted, ...reason)
  const [run, payout] = await makeRun()
  await agora('payouts finish', run)
  await agora('payouts file', run, file('payouts.csv'))
  await agora('payouts show', run)
  for (const id of [payout, run]) await agora('payouts paid', id, ...reference)
  await agora('payouts bounced', payout, ...reason)
  await agora('payouts runs')
  await setBank(scene, '99887766')
  await agora('balances release', 'ada', '99887766')
}

/** The backup has an open run, and lacks a later one. No buyer server may run, so mail stays due. */
export async function backUp({ agora, seller, file }: Scene): Promise<void> {
  await seller('forgot-password', 'ada')
  await agora('mail due')
  await agora('payouts run')
  await agora('balances adjust', 'ada', '--add', 30, ...reason)
  await agora('backup', '--salvage', file('backup.gz'))
  await agora('payouts file', (await agora('payouts run')).run?.id, file('lost.csv'))
}

/** `scene` is an empty marketplace. */
export async function restore({ agora, seller, password, file }: Scene): Promise<void> {
  await agora('restore', file('backup.gz'))
  await agora('payouts lock')
  await agora('payouts enter-file', file('lost.csv'), '--total', 30, ...reference)
  await seller('login', 'ada', ...password)
  await agora('payouts enter', `R4B8N2C6DF-${(await seller('whoami')).id}`, 5, ...reference)
  await agora('payouts unlock', '--yes')
  await seller('stores resume', firstOf(await seller('stores orders', '--open')).id)
  // This comes last, because it locks the seller's password.
  await seller('remove-email', ...password)
  await agora('accounts recover', 'seller', 'ada', 'seller@example.com')
}

/** `scene` pays at the stand-in, and sells a sledge. */
export async function stripe(scene: Scene, { account }: StandIn): Promise<void> {
  const { shell, dataDir, agora, seller, buyer, password } = scene
  await buyer('create-account', 'eve', ...password)
  const sledge = firstOf(await buyer('search', 'sledge')).id
  await buyer('add', sledge)
  const begin = async (): Promise<Output> => {
    await shell.interrupt(['buyer', '--data-dir', dataDir, 'buy'], /\/pay\//)
    return await buyer('purchase', firstOf(await buyer('purchases')).id)
  }
  const untilEnded = (id: string): Promise<Output> =>
    shell.until(
      () => buyer('purchase', id),
      ({ state }) => state === 'completed' || state === 'failed',
    )
  const unwanted = await begin()
  await agora('unpaid')
  await buyer('cancel-purchase', unwanted.id)
  await untilEnded(unwanted.id)

  const { id, payment } = await begin()
  const checkoutId = checkoutIdOf(payment?.url)
  account.pay(checkoutId)
  await untilEnded(id)
  account.holdRefunds(checkoutId)
  await agora('refund', id)
  const problemId = async (): Promise<string> => {
    const list = () => agora('payment-problems list')
    return (await shell.until(list, ({ items }) => items.length > 0)).items?.[0].id
  }
  account.endRefund(await problemId(), 'failed')
  await agora('payment-problems pay-again', await problemId())
  await agora('payment-problems dismiss', await problemId(), '--note', 'It is under way.')

  await buyer('add', sledge)
  const disputed = await begin()
  account.pay(checkoutIdOf(disputed.payment?.url))
  await untilEnded(disputed.id)
  const orderId = firstOf(await buyer('orders list', '--purchase', disputed.id)).id
  await seller('orders ship', orderId)
  account.closeDispute(account.dispute(checkoutIdOf(disputed.payment?.url)), 'lost')
  // A run asks Stripe for disputes.
  await agora('payouts run')
  await agora('decide list')
  await agora('decide dispute', orderId, 'marketplace')
}

/** After stripe(). */
export async function lostPayments(scene: Scene, { account }: StandIn): Promise<void> {
  const { shell, dataDir, agora, buyer } = scene
  const sledge = firstOf(await buyer('search', 'sledge'))
  const line = lineOf({ id: sledge.id, name: sledge.name, sellerId: sledge.sellerId }, 1, 900)
  const kept = await loseAtStripe({ dataDir, account }, { lines: [line], postage: [] })
  const refunded = await loseAtStripe({ dataDir, account }, 700)
  await buyer('add', sledge.id)
  await shell.interrupt(['buyer', '--data-dir', dataDir, 'buy'], /\/pay\//)
  const { id, payment } = await buyer('purchase', firstOf(await buyer('purchases')).id)
  account.pay(checkoutIdOf(payment?.url))
  await shell.until(
    () => buyer('purchase', id),
    ({ state }) => state === 'completed',
  )
  const refund = await refundAtStripe(account, { id, checkoutId: checkoutIdOf(payment?.url) }, 33)
  await agora('settle')
  await agora('lost-payments list')
  await agora('lost-payments keep', kept.id)
  await agora('lost-payments refund', refunded.id)
  await agora('lost-payments write-off', `${id}.${refund}`)
}

/** The operator's commands of `scene` have a live key. */
export async function goLive({ agora }: Scene): Promise<void> {
  await agora('go-live now')
  for (const mode of ['test', 'real']) await agora(`go-live ${mode}`, '--all')
}
