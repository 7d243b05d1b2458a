/** The books of two marketplaces that sell each other's goods: U1, U3, U5 and U11. */
import { setTimeout as sleep } from 'node:timers/promises'
import type { PurchaseBody } from '../../buyer/api.ts'
import { unitsIn } from '../../common/money.ts'
import { monthOf } from '../../common/trades.ts'
import type { Statement } from '../../consortium/views.ts'
import type { Consortium, Side } from '../clients/consortium.ts'
import { marketplaceNames, type Neighbour } from '../cluster/neighbour.ts'
import { amountOf, expectEqual, isCompleted } from './agreement.ts'

/** The owner learns an outcome in the background. After a fault, that may take a while. */
const toldWithinMs = 120_000
/** Faults move the clocks, and with them maybe the month. */
const clocksOffMaxMs = 86_400_000

/** `purchasesOf` reads all purchases of the buyer of a side. */
export async function auditConsortium(
  consortium: Consortium,
  neighbour: Neighbour,
  purchasesOf: (side: Side) => Promise<PurchaseBody[]>,
): Promise<string[]> {
  for (const giveUpAtMs = performance.now() + toldWithinMs; ; await sleep(2_000)) {
    const wrong = await compare(consortium, neighbour, purchasesOf)
    if (wrong.length === 0 || performance.now() > giveUpAtMs) return wrong
  }
}

async function compare(
  { sides }: Consortium,
  neighbour: Neighbour,
  purchasesOf: (side: Side) => Promise<PurchaseBody[]>,
): Promise<string[]> {
  const wrong: string[] = []
  const statements = await readStatements(neighbour)
  for (const { problem, differences } of statements) {
    if (problem !== null) wrong.push(`the statements were not compared: ${problem}`)
    for (const { purchaseId, ours, theirs } of differences) {
      wrong.push(`of ${purchaseId}, the neighbour's list says "${ours}", and ours "${theirs}"`)
    }
  }
  const keptBy = async (side: Side, id: string) =>
    (await purchasesOf(side))
      .filter(isCompleted)
      .flatMap(({ lines }) => lines.filter(({ itemId }) => itemId === id))
      .map((line) => ({ ...line, quantity: line.quantity - line.refunded }))
  const [ours, theirs] = sides
  for (const [owner, other, column] of [
    [ours, theirs, 'buying'],
    [theirs, ours, 'selling'],
  ] as const) {
    const [atHome, abroad] = [await keptBy(owner, owner.itemId), await keptBy(other, other.copyId)]
    const { name, quantity } = await owner.buyer.getItem(owner.itemId)
    const all = quantity + unitsIn(atHome) + unitsIn(abroad)
    expectEqual(wrong, `units of ${name}, left and sold at both marketplaces`, all, owner.putUp)
    const copy = await other.buyer.getItem(other.copyId)
    expectEqual(wrong, `units of ${name} that the other marketplace shows`, copy.quantity, quantity)
    const owed = statements.reduce((sum, one) => sum + one.ours[column].amount, 0)
    expectEqual(wrong, `cents for ${name} in the statement`, owed, amountOf(abroad))
  }
  return wrong
}

/** As the neighbour's operator gets them. Each has the lists of both sides. */
function readStatements({ agoraMeanwhile }: Neighbour): Promise<Statement[]> {
  const times = [performance.timeOrigin - clocksOffMaxMs, Date.now() + clocksOffMaxMs]
  const months = new Set(times.map(monthOf))
  return Promise.all(
    [...months].map(async (month) => {
      const words = ['consortium', 'statement', marketplaceNames.ours, '--month', month, '--json']
      const { stdout, stderr } = await agoraMeanwhile(words)
      if (stdout === '') throw new Error(`The neighbour has no statement: ${stderr}`)
      return JSON.parse(stdout)
    }),
  )
}
