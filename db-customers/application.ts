/** The customers group as an Application: its schema, and how its commands are applied. */
import { readFileSync } from 'node:fs'
import { assetPath } from '../platform/assets.ts'
import { dispatchTo } from '../replication/replica/declarations.ts'
import type { Application } from '../replication/state-machine/application.ts'
import { customersViews } from './audit.ts'
import { progressCounters } from './binding.ts'
import { customersCalls, type CustomersCommand } from './calls.ts'
import { dateSetBack } from './dates.ts'
import { customersFeed } from './feed.ts'
import { backupAction } from './office/backups.ts'
import { restored } from './restored.ts'
import { postpone, sweep } from './sweep.ts'
import { migrations } from './upgrade.ts'

const dispatch = dispatchTo<CustomersCommand>(customersCalls)

export const { apply } = dispatch

/** An open page touches its session. The end of an action comes right after its effects. */
const housekeeping: readonly CustomersCommand['type'][] = [
  'bind',
  'claimWork',
  'touchSession',
  'endAction',
]

function isHousekeeping(body: CustomersCommand): boolean {
  if (body.type === 'beginAction') return body.action.action.startsWith(backupAction)
  return housekeeping.includes(body.type)
}

/** Reads schema.sql. */
export function customersApplication(): Application<CustomersCommand> {
  return {
    schemaSql: readFileSync(assetPath('db-customers/schema.sql'), 'utf8'),
    migrations,
    formerSchemaSql: (version) =>
      readFileSync(assetPath(`db-customers/schemas/${version}.sql`), 'utf8'),
    translations: dispatch.gate,
    prefetch: dispatch.prefetch,
    apply,
    mayRefuse: dispatch.mayRefuse,
    refusableTypes: dispatch.refusableTypes,
    groupTimeMoved: sweep,
    groupTimeCorrected: postpone,
    dateSetBack,
    restored,
    isHousekeeping,
    progressCounters,
    feed: customersFeed,
    audit: customersViews,
  }
}
