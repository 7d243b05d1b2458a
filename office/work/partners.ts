/** What operators decide about the consortium. */
import { AppError } from '../../common/errors.ts'
import { REASON_LENGTH_MAX } from '../../common/office/standing.ts'
import type { Partner } from '../../integrations/consortium/config.ts'
import * as joining from '../../integrations/consortium/joining.ts'
import { deadlineOf, firstBooks, type Home } from '../../integrations/consortium/link.ts'
import { revoke } from '../../integrations/consortium/operator.ts'
import { dueTrades } from '../../integrations/consortium/trade/end.ts'
import type { Freed, Resumed } from '../../integrations/consortium/views.ts'
import { oneLine } from '../../platform/terminal/style.ts'
import { commandLineCall, type OfficeCall } from './office.ts'
import { withAuditLog } from './audit-log.ts'
import { takePartnersSales } from './partners-sales.ts'

type Action<Result> = {
  readonly action: string
  readonly subject: string
  work(home: Home): Promise<Result>
  /** The answer to a repeat. */
  whenDone(home: Home): Result | Promise<Result>
}

type Ending = { readonly force: boolean }

/** A name may be anything that was typed. The work says what is wrong with it. */
const SUBJECT_LENGTH_MAX = 100

/** The consortium's commands take no idempotency key, so the audit log tells what is a repeat. */
async function once<Result>(
  call: OfficeCall,
  { action, subject, work, whenDone }: Action<Result>,
): Promise<Result> {
  const home = await call.office.home()
  const entry = { action, subject: oneLine(subject).slice(0, SUBJECT_LENGTH_MAX) }
  return await withAuditLog(call, entry, async ({ isDone }) =>
    isDone ? whenDone(home) : work(home),
  )
}

export function nameMarketplace(call: OfficeCall, name: string): Promise<void> {
  return once(call, {
    action: 'name marketplace',
    subject: `marketplace ${name}`,
    work: (home) => joining.nameMarketplace(home, name, call.office.config.marketplaceName),
    whenDone: () => undefined,
  })
}

export async function addPartner(
  call: OfficeCall,
  line: string,
  change: joining.PartnerChange = {},
): Promise<Partner> {
  const partner = joining.partnerOfLine(line)
  return await once(call, {
    action: 'add partner',
    subject: `partner ${partner.name}`,
    work: (home) => joining.addPartner(home, line, change),
    whenDone: ({ partners }) => partners.find(({ name }) => name === partner.name) ?? partner,
  })
}

export function changePartner(
  call: OfficeCall,
  name: string,
  change: joining.PartnerChange,
): Promise<Partner> {
  return once(call, {
    action: 'change partner',
    subject: `partner ${name}`,
    work: (home) => joining.changePartner(home, name, change),
    whenDone({ partners, paused = [] }) {
      const partner = [...partners, ...paused].find((one) => one.name === name)
      if (partner !== undefined) return partner
      const message = `${name} was changed, and has been removed since.`
      throw new AppError('ILLEGAL_TRANSITION', { message })
    },
  })
}

/** A partner stays paused until its statement has told which units its buyers have paid for. */
export function resumePartners(call: OfficeCall): Promise<Resumed> {
  return once(call, {
    action: 'resume partners',
    subject: 'partners',
    async work(home) {
      const { productGroups: groups, config } = call.office
      // A restore cannot pause the partners that only CONSORTIUM names.
      const configured = home.partners.filter((one) => config.partners.includes(one))
      const partners = [...configured, ...(home.paused ?? [])]
      const deadline = () => deadlineOf(home)
      const taken = await takePartnersSales({ home, partners, groups, deadline })
      for (const sale of taken.settled) await recordTaken(call, sale)
      const silent = taken.unread.map(({ name }) => name)
      return { resumed: await joining.resumePartners(home, silent), ...taken }
    },
    whenDone({ paused = [] }) {
      const unread = paused.map(({ name }) => ({ name, problem: 'it was asked a moment ago' }))
      return { resumed: [], settled: [], unread }
    },
  })
}

/** The answer to the operator may get lost, and a repeat takes nothing. */
function recordTaken(
  { office, operator }: OfficeCall,
  { purchaseId, steps }: Resumed['settled'][number],
): Promise<void> {
  const note = steps.join('; ').slice(0, REASON_LENGTH_MAX)
  const entry = { action: 'take off sale', subject: `purchase ${purchaseId}`, note }
  return withAuditLog({ ...commandLineCall(office), operator }, entry, async () => undefined)
}

export function revokePartner(call: OfficeCall, name: string, ending: Ending): Promise<Freed> {
  return once(call, {
    action: 'revoke partner',
    subject: `partner ${name}`,
    work: (home) => revoke(home, name, ending),
    whenDone: (home) => nothingFreed(home, name),
  })
}

export function removePartner(call: OfficeCall, name: string, ending: Ending): Promise<Freed> {
  return once(call, {
    action: 'remove partner',
    subject: `partner ${name}`,
    work: (home) => joining.removePartner(home, name, ending),
    whenDone: (home) => nothingFreed(home, name),
  })
}

/** The first answer may be lost, and the operator must hear of buyers who may need a refund. */
async function nothingFreed(home: Home, partner: string): Promise<Freed> {
  const unconfirmed: string[] = []
  for await (const { side, state, purchase_id } of dueTrades(home, firstBooks(home), partner)) {
    if (side === 'buying' && state === 'sold') unconfirmed.push(purchase_id)
  }
  return { purchases: 0, units: 0, unconfirmed }
}
