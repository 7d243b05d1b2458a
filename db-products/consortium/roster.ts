/**
 * The *roster*: the partners that the operator has added, changed or removed by command, and our
 * own name. It is one row of the first products group, so reading it needs no SQL.
 */
import { z } from 'zod'
import { type Outcome, refuse, succeed } from '../../common/errors.ts'
import { AMOUNT_MAX } from '../../common/money.ts'
import { partnerLimits, publicKeyPattern } from '../../common/trades.ts'
import { findRows, type ReadSource } from '../../platform/postgres/tables/committed-rows.ts'
import { defineTable, jsonb, type TableSession } from '../../platform/postgres/tables/tables.ts'
import { integer } from '../../replication/replica/requests.ts'
import { isGroupAt } from '../../replication/state-machine/state-tables.ts'
import { command } from '../declare.ts'
import { partner as name } from '../trades/trades.ts'
import { ascii } from './fields.ts'

const entry = z.object({
  name,
  urls: z.array(ascii(partnerLimits.urlLengthMax)).min(1).max(partnerLimits.urlsMax),
  publicKey: z.string().regex(publicKeyPattern),
  unitsMax: integer(0, partnerLimits.unitsMax),
  /** Missing: no limit, as for all that were added before version 29. */
  debtMax: integer(0, AMOUNT_MAX).exactOptional(),
  /** Nothing reads it, but the stored roster and the log have it. */
  hasOurDecimals: z.boolean(),
})

/** `isPaused`: it has come from a backup, and the operator has not resumed it yet. */
export type RosterEntry = z.output<typeof entry> & { readonly isPaused: boolean }

export type Roster = {
  /** Empty: none. */
  readonly ownName: string
  readonly partners: RosterEntry[]
  /** They stay here, because some machine may still name them in CONSORTIUM. */
  readonly removed: string[]
}

export const emptyRoster: Roster = { ownName: '', partners: [], removed: [] }

const rosters = defineTable({
  name: 'state.roster',
  key: ['id'],
  columns: { id: 'bigint', roster: jsonb<Roster>() },
})

const key = { id: 1 }
const REMOVED_KEPT = 1_000

export async function findRoster(source: ReadSource): Promise<Roster> {
  return (await findRows(source, rosters, [key]))[0]?.roster ?? emptyRoster
}

export async function rosterIn(tables: TableSession): Promise<Roster> {
  return (await tables.get(rosters, key))?.roster ?? emptyRoster
}

function put(roster: Roster, tables: TableSession): Outcome<object> {
  tables.put(rosters, { ...key, roster })
  return succeed({})
}

async function setPaused(
  isPaused: (partner: RosterEntry) => boolean,
  tables: TableSession,
): Promise<Outcome<object>> {
  const roster = await rosterIn(tables)
  if (roster.partners.length === 0) return succeed({})
  const partners = roster.partners.map((one) => ({ ...one, isPaused: isPaused(one) }))
  return put({ ...roster, partners }, tables)
}

/** A restored copy may be a drill, and has the key of the real marketplace. It must not trade. */
export const pausePartners = (tables: TableSession): Promise<unknown> =>
  setPaused(() => true, tables)

const ofOperator = { callers: [], reply: (): object => ({}) } as const

export const rosterCalls = {
  nameMarketplace: command('nameMarketplace', {
    ...ofOperator,
    refusals: ['ILLEGAL_TRANSITION'],
    shape: z.object({ ownName: name }),
    async apply({ ownName }, tables) {
      const roster = await rosterIn(tables)
      if (roster.partners.length === 0 || roster.ownName === ownName) {
        return put({ ...roster, ownName }, tables)
      }
      const message = `Partners know this marketplace as ${roster.ownName}, so it keeps that name.`
      return refuse('ILLEGAL_TRANSITION', { message })
    },
  }),

  /** Adds or replaces. It brings our name along, for servers that were started without one. */
  putPartner: command('putPartner', {
    ...ofOperator,
    refusals: ['QUANTITY_LIMIT'],
    shape: z.object({ ownName: name, partner: entry }),
    async apply({ ownName, partner }, tables) {
      const roster = await rosterIn(tables)
      const before = roster.partners.find((one) => one.name === partner.name)
      const others = roster.partners.filter((one) => one !== before)
      if (others.length >= partnerLimits.partnersMax) {
        const message = `A marketplace can have ${partnerLimits.partnersMax} partners. Remove one first.`
        return refuse('QUANTITY_LIMIT', { message })
      }
      const debtMax = partner.debtMax ?? before?.debtMax
      const kept = {
        isPaused: before?.isPaused ?? false,
        ...(debtMax !== undefined && { debtMax }),
      }
      const partners = [...others, { ...partner, ...kept }]
      partners.sort((a, b) => (a.name < b.name ? -1 : 1))
      const removed = roster.removed.filter((one) => one !== partner.name)
      return put({ ownName, partners, removed }, tables)
    },
  }),

  removePartner: command('removePartner', {
    ...ofOperator,
    shape: z.object({ name }),
    async apply(gone, tables) {
      const roster = await rosterIn(tables)
      const partners = roster.partners.filter((one) => one.name !== gone.name)
      const removed = [...new Set([...roster.removed, gone.name])].slice(-REMOVED_KEPT)
      return put({ ...roster, partners, removed }, tables)
    },
  }),

  resumePartners: command('resumePartners', {
    ...ofOperator,
    shape: z.object({ except: z.array(name).max(partnerLimits.partnersMax).optional() }),
    async apply({ except = [] }, tables) {
      // Before 0.6.0, a group resumes all partners at once.
      const staying = (await isGroupAt('0.6.0', tables)) ? except : []
      return await setPaused((one) => one.isPaused && staying.includes(one.name), tables)
    },
  }),
}
