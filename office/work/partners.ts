/** What operators decide about the consortium. */
import { AppError } from '../../common/errors.ts'
import type { Partner } from '../../integrations/consortium/config.ts'
import * as joining from '../../integrations/consortium/joining.ts'
import { deadlineOf, firstBooks, type Home } from '../../integrations/consortium/link.ts'
import { revoke } from '../../integrations/consortium/operator.ts'
import { dueTrades } from '../../integrations/consortium/trade/settle.ts'
import type { Freed, Resumed } from '../../integrations/consortium/views.ts'
import { oneLine } from '../../platform/terminal/style.ts'
import type { OfficeCall } from './office.ts'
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
    whenDone: () => partner,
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
      const groups = call.office.productGroups
      const taken = await takePartnersSales({ home, groups, deadline: () => deadlineOf(home) })
      const silent = taken.unread.map(({ name }) => name)
      return { resumed: await joining.resumePartners(home, silent), ...taken }
    },
    whenDone({ paused = [] }) {
      const unread = paused.map(({ name }) => ({ name, problem: 'it has not answered' }))
      return { resumed: [], settled: [], unread }
    },
  })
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
