/** Who issues the receipts of the marketplace's own items. */
import { HOUSE_SELLER } from '../../../common/ids.ts'
import { UsageError } from '../../../roles/cli/failures.ts'
import { newLegalDetails } from '../../../seller/api/money-requests.ts'
import type { LegalDetailsRequest } from '../../../seller/api/money.ts'
import { describeLegal, percent as typedPercent } from '../../../seller/cli/money/details.ts'
import { legalBody, legalMessage } from '../../../seller/server/money/messages.ts'
import * as body from '../../api/money/bodies.ts'
import { withAuditLog } from '../audit-log.ts'
import { operationsOf } from '../define.ts'
import { getBalance } from './balances.ts'

const define = operationsOf('Balances')

const SET_LEGAL = './agora legal-details set --name NAME --address LINE... --tax-percent RATE'

export const getLegalDetails = define({
  route: 'GET /v1/legal-details',
  summary: "Show who issues the receipts of the marketplace's own items",
  answer: body.houseDetails,
  async run(call) {
    return { legal: (await getBalance.perform(call, { id: HOUSE_SELLER })).legal }
  },
  command: {
    name: 'show',
    description: 'show them',
    isDefault: true,
    print: legalText,
  },
})

export const setLegalDetails = define({
  route: 'PUT /v1/legal-details',
  summary: 'Replace these details, for later sales',
  body: newLegalDetails,
  answer: body.houseDetails,
  async run(call, details) {
    const legal = legalMessage(details)
    const note = `${details.name}, ${details.taxPercent} % of tax`
    await withAuditLog(
      call,
      { action: 'set legal details', subject: 'settings', note },
      ({ context }) => {
        const write = { context: context('legal'), sellerId: HOUSE_SELLER, legal }
        return call.office.products.setLegalDetails(write, call.withDeadline())
      },
    )
    return { legal: legalBody(legal) }
  },
  command: {
    name: 'set',
    description: 'change some of them, for later sales',
    flags: {
      name: { as: '--name <name>', help: "the marketplace's legal name", required: false },
      addressLines: {
        as: '--address <lines...>',
        help: 'the lines of its address, each in quotes',
        required: false,
      },
      taxId: { as: '--tax-id <id>', help: "such as a VAT number; '' removes it" },
      taxPercent: {
        as: '--tax-percent <rate>',
        help: 'the tax that its prices and shipping include',
        parse: typedPercent,
        required: false,
      },
      isTrader: {
        as: '--trader',
        help: 'it sells as a business: buyers see its name and address, and can withdraw',
      },
    },
    async input(changes: Partial<LegalDetailsRequest>, connection) {
      if (Object.keys(changes).length === 0) {
        throw new UsageError(`Say what to change: ${SET_LEGAL}`)
      }
      const present = await getLegalDetails.perform(connection.call())
      const { name, addressLines, taxId, taxPercent, isTrader } = { ...present.legal, ...changes }
      if (name === undefined || addressLines === undefined || taxPercent === undefined) {
        throw new UsageError(`The first time, give all three: ${SET_LEGAL}`)
      }
      return { name, addressLines, taxId, taxPercent, isTrader }
    },
    print: legalText,
  },
})

function legalText(details: body.HouseDetailsBody): string {
  const none = `The marketplace's own receipts have no legal name. To enter one: ${SET_LEGAL}`
  return details.legal ? describeLegal(details.legal) : none
}
