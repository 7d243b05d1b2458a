/**
 * Writes a command of the products group as earlier releases have written it. A stopped replica's log
 * can still hold such commands, and tests of the rules for them need many.
 */
import { takesBack } from '../../../common/stores.ts'
import type { ProductsCommand } from '../../../db-products/calls.ts'
import { awaitsUpgrade } from '../../../common/errors.ts'

type Back = (command: ProductsCommand) => ProductsCommand | undefined

/** Newest first. Each takes a command of that data version one version back. */
const steps: readonly (readonly [version: number, back: Back])[] = [
  [22, withoutLineAmounts],
  [17, (one) => (one.type === 'markPayout' ? { ...one, lastFetch: undefined } : one)],
  [16, withoutDecisions],
  [14, withoutLedger],
  [12, withoutReturnsAndCodes],
  [12, withoutOrders],
  [12, withoutSharedOrders],
]

/** Throws if that data version has no such command. */
export function oldCommand(command: ProductsCommand, version: number): ProductsCommand {
  const due = steps.filter(([from]) => from > version)
  const old = due.reduce<ProductsCommand | undefined>((one, [, back]) => one && back(one), command)
  if (old === undefined) throw awaitsUpgrade()
  return old
}

/** Version 11 takes nothing back at a counter, and tells tills no codes. */
function withoutReturnsAndCodes(command: ProductsCommand): ProductsCommand | undefined {
  switch (command.type) {
    case 'takeReports':
      return command.reports.some(takesBack) ? undefined : { ...command, notesPlaces: undefined }
    case 'editItem':
    case 'editItems':
      return { ...command, tellsCodes: undefined }
    default:
      return command
  }
}

/** Purchases without a delivery cannot wait for the upgrade. They are sold without an order. */
function withoutOrders(command: ProductsCommand): ProductsCommand | undefined {
  switch (command.type) {
    case 'reserve':
      return command.delivery ? undefined : command
    case 'bookSale':
      return command.delivery ? undefined : { ...command, makesOrders: undefined }
    case 'confirm':
      return { ...command, makesOrders: undefined }
    default:
      return command
  }
}

/** The group trades like a partner of version 11. The other side copes with such a partner. */
function withoutSharedOrders(command: ProductsCommand): ProductsCommand {
  switch (command.type) {
    case 'holdUnits':
      return { ...command, followsOrders: undefined, delivery: undefined }
    case 'noteHold':
      return { ...command, parcels: undefined }
    case 'settleHold':
      return { ...command, makesOrders: undefined, refunded: undefined, postageOf: undefined }
    case 'noteDelivery':
      return { ...command, postageOf: undefined }
    case 'countRefund':
      return { ...command, tellsPartners: undefined }
    default:
      return command
  }
}

/** Sales cannot wait for the upgrade. They count as older than the ledger. */
function withoutLedger(command: ProductsCommand): ProductsCommand {
  switch (command.type) {
    case 'confirm':
    case 'bookSale':
    case 'settleHold':
      return { ...command, terms: undefined }
    default:
      return command
  }
}

/** A partner asks again for a hold that we have not taken. */
function withoutDecisions(command: ProductsCommand): ProductsCommand | undefined {
  switch (command.type) {
    case 'cancelOrder':
      return command.writesOff ? undefined : command
    case 'refundTradedSale':
      return command.from ? undefined : command
    case 'countRefund':
      if (command.decision?.rebate || command.decision?.isPaidElsewhere) return undefined
      return { ...command, decision: undefined }
    case 'closeOrderRefund':
      return { ...command, orderId: undefined }
    case 'takeWishes':
      return { ...command, wishes: withoutHolds(command.wishes) }
    case 'takeNews':
      return { ...command, news: command.news && withoutHolds(command.news) }
    default:
      return command
  }
}

const withoutHolds = <Message extends { readonly holds?: number }>({
  holds: _,
  ...rest
}: Message) => rest

/** A payment and the news of a bank cannot wait for the upgrade. What people have typed does. */
function withoutLineAmounts(command: ProductsCommand): ProductsCommand | undefined {
  switch (command.type) {
    case 'refundOrder':
      return command.amounts ? undefined : command
    case 'repeatRefunds':
      return command.reference ? undefined : command
    case 'countRefund': {
      if (command.decision === undefined) return command
      const { amounts: _, disputeId: __, isCharge: ___, ...decision } = command.decision
      return decision.kind === 'reversal' ? undefined : { ...command, decision }
    }
    case 'closeOrderRefund':
      return command.failure ? { ...command, failure: undefined } : command
    case 'noteDispute':
      return { ...command, seenAtUnixMs: undefined, charged: undefined }
    default:
      return command
  }
}
