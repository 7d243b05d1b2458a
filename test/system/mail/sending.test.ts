/** 200 orders, while senders are killed and the mail server comes, goes and refuses. */
import { afterAll, beforeAll, expect, it } from 'vitest'
import type { BuyerClient } from '../../../buyer/api.ts'
import { existingCluster } from '../../../cluster/cluster.ts'
import { messageOf } from '../../../common/errors.ts'
import { groupBy } from '../../../common/group-by.ts'
import { seededRandom } from '../../../common/random.ts'
import { createCustomersClient, type CustomersClient } from '../../../db-customers/api.ts'
import { createProductsClient, type ProductsClient } from '../../../db-products/api.ts'
import { goodCard, lamp } from '../../../demo/people.ts'
import { silent } from '../../../platform/testing/log.ts'
import { seldom, until } from '../../../platform/until.ts'
import { unkeyedContext } from '../../../roles/server/groups.ts'
import { startCluster, type TestCluster } from '../../../torture/cluster/temporary-cluster.ts'
import { linkIn, type Mailbox, openMailbox, readOutbox } from '../../e2e/mail/mailbox.ts'
import { confirm } from '../../e2e/mail/people.ts'
import { kill, startAgain } from '../../e2e/outages.ts'
import { newBuyer, newSeller } from '../../e2e/people.ts'

/** Each purchase has one order for each seller. Mail to the last of each list is refused. */
const sellers = ['s1', 's2', 's3', 's4', 'gone-s'].map((name) => `${name}@sellers.example`)
const buyers = ['b1', 'b2', 'b3', 'gone-b'].map((name) => `${name}@buyers.example`)
const ROUNDS = 10
const PURCHASES = ROUNDS * buyers.length

let cluster: TestCluster
let mailbox: Mailbox
let customers: CustomersClient
let products: ProductsClient

beforeAll(async () => {
  mailbox = await openMailbox()
  const flags = ['--customers', '1', '--products', '1', '--sellers', '1', '--buyers', '2']
  const environment = { ARGON2_MEMORY_KIB: '1024', ...mailbox.settings }
  cluster = await startCluster({ flags, environment })
  const { config } = existingCluster(cluster.directory.path)
  const shared = { secret: config.clusterSecret, logger: silent }
  customers = createCustomersClient({ members: config.customerDbs, ...shared })
  products = createProductsClient({ members: config.productGroups[0] ?? [], ...shared })
})
afterAll(async () => {
  customers?.close()
  products?.close()
  await Promise.all([cluster?.remove(), mailbox?.close()])
})

const soon = () => ({ deadline: { atUnixMs: Date.now() + 60_000 } })

/** With those that are postponed. */
async function rows() {
  const wanted = { context: {}, limit: 500, withPostponed: true }
  const lists = await Promise.all([customers, products].map((one) => one.listMails(wanted, soon())))
  return lists.flatMap(({ mails }) => mails)
}

/**
 * The mail server takes its next mail, but the server that has sent it never hears so. That one is
 * killed after `shopping`, because a purchase that it interrupts might fail and make no order.
 */
async function killSender(answer: Mailbox['answer'], shopping: Promise<void>): Promise<void> {
  const take = await new Promise<(code: undefined) => void>((arrived) => {
    mailbox.answer = (step, to) => {
      if (step !== 'message') return answer(step, to)
      mailbox.answer = answer
      return new Promise(arrived)
    }
  })
  await shopping
  const probe = { context: unkeyedContext(), holder: 'test', claimMs: 0 }
  const [holder = ''] = (
    await customers.claimWork({ ...probe, work: 'mail' }, soon()).then(String, messageOf)
  ).split('/')
  kill(cluster, holder)
  take(undefined)
  await startAgain(cluster, holder)
}

it('every deliverable mail arrives, and the others are given up [Z2, Z3]', async () => {
  const itemIds = await Promise.all(
    sellers.map(async (email) => {
      const seller = await newSeller(cluster.report)
      await confirm(seller, email, mailbox.waitFor)
      return (await seller.createItem({ ...lamp, quantity: PURCHASES })).item.id
    }),
  )
  const shoppers = await Promise.all(
    buyers.map(async (email) => {
      const buyer = await newBuyer(cluster.report)
      await confirm(buyer, email, mailbox.waitFor)
      return buyer
    }),
  )
  const buyOnce = async (buyer: BuyerClient): Promise<void> => {
    for (const id of itemIds) await buyer.addToCart(id, 1)
    await buyer.buy(await buyer.cart(), goodCard)
  }
  const shop = async (rounds: number): Promise<void> => {
    for (let round = 0; round < rounds; round += 1) await Promise.all(shoppers.map(buyOnce))
  }
  const random = seededRandom(46)
  let deferrals = 0
  const moody: Mailbox['answer'] = (step, to) => {
    if (to.startsWith('gone')) return step === 'recipient' ? 550 : undefined
    // Only so many, because a mail that is deferred again and again waits for minutes.
    if (deferrals === 20 || to === '' || random.next() > 0.1) return undefined
    deferrals += 1
    return step === 'recipient' ? 450 : 451
  }
  const before = mailbox.mails.length

  await killSender(moody, shop(4))
  await mailbox.close()
  await shop(4)
  const isAway = async () => (await rows()).some(({ problem }) => problem.includes('server fails'))
  await until(isAway, 'another server has found the mail server gone', seldom)
  await Promise.all([killSender(moody, shop(2)), mailbox.reopen()])
  await until(async () => (await rows()).length === 0, 'no mail is left', seldom)

  // A link names the order or the purchase, so it tells which mails are repeats.
  const all = mailbox.mails.slice(before)
  const arrived = groupBy(all, (mail) => `${mail.to} ${linkIn(mail)}`)
  const givenUp = await readOutbox(cluster)
  for (const to of [...sellers, ...buyers]) {
    const count = sellers.includes(to) ? PURCHASES : ROUNDS
    const got = [...arrived.values()].filter(([mail]) => mail.to === to)
    const kept = givenUp.filter((mail) => mail.to === to && mail.isGivenUp)
    expect([got.length, kept.length], to).toEqual(to.startsWith('gone') ? [0, count] : [count, 0])
  }
  expect(new Set(all.map(({ messageId }) => messageId)).size).toBe(arrived.size)
  expect(all.length - arrived.size).toBeGreaterThanOrEqual(2)
  expect(all.length - arrived.size).toBeLessThan(arrived.size / 2)
  expect(deferrals).toBeGreaterThan(5)
})
