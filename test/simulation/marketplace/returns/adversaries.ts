/**
 * The strategies of a seller who tries to keep the money, of a buyer who tries to be paid twice,
 * and of a bank. They only steer a story. fairness.ts says what nobody may achieve.
 */
import * as fc from 'fast-check'
import { type Step, stepAmong, sure } from './steps.ts'

export type Steps = fc.Arbitrary<readonly Step[]>

export const inTurn = (...parts: fc.Arbitrary<Step | readonly Step[]>[]): Steps =>
  fc.tuple(...parts).map((all) => all.flat())

export const maybe = (part: fc.Arbitrary<Step | readonly Step[]>): Steps =>
  fc.oneof(inTurn(), inTurn(part))

const several = (part: fc.Arbitrary<Step | readonly Step[]>, maxLength: number): Steps =>
  fc.array(part, { minLength: 1, maxLength }).map((all) => all.flat())

const token = fc.oneof(
  sure('seller offers', { money: 1 }),
  sure('seller offers', { aim: 'a cent less' }),
  sure('seller offers'),
)

const trick = fc.oneof(
  { weight: 3, arbitrary: token },
  sure(['seller declines', 'seller accepts']),
  sure(['seller refunds an amount', 'seller refunds lines', 'seller refunds a mix']),
  sure(['seller refunds a sale', 'seller cancels', 'seller ships']),
)

/** Answers a return with too little, and then tries whatever might end the appeal. */
export const stingySeller: Steps = inTurn(
  sure('seller ships'),
  sure('buyer claims'),
  fc.oneof(token, sure('seller declines')),
  sure('buyer appeals'),
  several(trick, 5),
  maybe(
    fc.oneof(
      sure('seller offers', { aim: 'all' }),
      sure(['seller grants', 'operator grants', 'operator offers']),
    ),
  ),
)

/** The number of the latest return, because steps name no more returns than there are. */
const latest = { returnNumber: 9 }

const returnsAgain = inTurn(
  sure('buyer claims', { aim: 'all' }),
  fc.oneof(
    sure(['seller offers', 'operator offers', 'seller declines'], latest),
    sure(['seller offers', 'operator offers'], { ...latest, aim: 'a cent less' }),
    sure(['seller offers', 'seller grants'], { ...latest, aim: 'all' }),
  ),
)

const revivesAReturn = inTurn(
  sure('buyer appeals'),
  fc.oneof(sure(['operator grants', 'seller grants']), stepAmong(['operator offers'])),
)

/** The bank acts at a quiet moment, so that the order can know of all that the buyer has got. */
const asksTheBank = inTurn(
  maybe(sure('bank disputes')),
  fc.oneof(
    sure('bank takes back', { waits: true }),
    sure('bank takes back', { waits: true, aim: 'all' }),
  ),
)

const asksForMore = fc.oneof(
  { weight: 2, arbitrary: returnsAgain },
  revivesAReturn,
  sure(['seller refunds lines', 'seller refunds an amount', 'seller refunds a sale']),
  sure(['buyer cancels', 'seller retries', 'operator refunds all']),
)

/** Asks for what has been paid for, revives old returns, and asks the bank as well. */
export const greedyBuyer: Steps = inTurn(
  sure('seller ships'),
  returnsAgain,
  several(asksForMore, 2),
  maybe(asksTheBank),
  several(asksForMore, 2),
  maybe(sure('operator refunds all')),
)

const afterALoss = stepAmong([
  ...['seller refunds a sale', 'seller refunds an amount', 'seller refunds lines'],
  ...['operator refunds all', 'seller grants', 'seller offers', 'seller retries'],
  ...['operator records', 'operator bears the loss', 'operator charges the seller'],
] as const)

const lostAndWon = inTurn(
  asksTheBank,
  maybe(afterALoss),
  maybe(sure('operator charges the seller')),
  maybe(afterALoss),
  fc.oneof(sure('bank gives back'), sure('bank gives back', { waits: true })),
  afterALoss,
)

/** A bank that changes its mind, while both sides go on with refunds. */
export const fickleBank: Steps = inTurn(
  sure('seller ships'),
  maybe(sure('buyer claims')),
  maybe(sure(['seller refunds a sale', 'seller refunds lines', 'buyer cancels'])),
  lostAndWon,
  maybe(fc.oneof(lostAndWon, inTurn(sure('bank takes back'), afterALoss))),
)
