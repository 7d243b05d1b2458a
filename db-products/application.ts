/** The products group as an Application: its schema, its commands, and what time does to it. */
import { readFileSync } from 'node:fs'
import { assetPath } from '../platform/assets.ts'
import type { TableSession } from '../platform/postgres/tables/tables.ts'
import { restoreMails } from '../replication/mail/rows.ts'
import { withoutProgress } from '../replication/parts/tables.ts'
import { checkPicturesAgain } from '../replication/pictures/check.ts'
import { dispatchTo } from '../replication/replica/declarations.ts'
import type { Application } from '../replication/state-machine/application.ts'
import { productsViews } from './audit/views.ts'
import { progressCounters } from './binding.ts'
import { type ProductsCommand, services } from './calls.ts'
import { pausePartners } from './consortium/roster.ts'
import { dateSetBack } from './dates.ts'
import { productsFeed } from './feed.ts'
import { setTestOrdersAside } from './fulfilment/going-live.ts'
import { routeDueOrders } from './fulfilment/parts.ts'
import { updateMorePickups } from './fulfilment/pickup-places.ts'
import { postponeReminders, remindSellers } from './fulfilment/reminders.ts'
import { restoreOrders, restoreStores } from './fulfilment/restored.ts'
import { markMoreItems } from './items/marking.ts'
import { postponeWaits } from './ledger/payees.ts'
import { postponeReleases, releaseDue } from './ledger/releases.ts'
import { restoreLedger } from './ledger/restored.ts'
import { enterSlot, skipNumbers } from './numbers.ts'
import { postponePruning, restoreGeneration } from './pictures/generations.ts'
import { restoreHistory } from './pictures/history.ts'
import { deleteLeftovers } from './pictures/leftovers.ts'
import { keepCounterInMemory } from './search/follower.ts'
import { reviewMoreSellers } from './setup/review.ts'
import { postpone } from './stores/orders.ts'
import { notifyMoreTills } from './stores/unsynced.ts'
import { migrations } from './upgrade.ts'

const commands = dispatchTo<ProductsCommand>(...services)
const { apply } = commands

/** The first command of a group moves its counters to its slot (common/product-groups.ts). */
export function applyInGroup(group: number): typeof apply {
  if (group === 1) return apply
  return async (command, tables, groupTimeMs) => {
    // A group that is only bound must still count as empty, so that a backup can fill it.
    if (command.type !== 'bind') await enterSlot(group, tables)
    return await apply(command, tables, groupTimeMs)
  }
}

/** Reads schema.sql. `currency`: of the prices in the feed. */
export function productsApplication(currency: string, group = 1): Application<ProductsCommand> {
  return {
    schemaSql: readFileSync(assetPath('db-products/schema.sql'), 'utf8'),
    migrations,
    formerSchemaSql: (version) =>
      readFileSync(assetPath(`db-products/schemas/${version}.sql`), 'utf8'),
    translations: commands.gate,
    prefetch: commands.prefetch,
    apply: applyInGroup(group),
    mayRefuse: commands.mayRefuse,
    refusableTypes: commands.refusableTypes,
    groupTimeMoved: (tables, groupTimeMs) =>
      withoutProgress(progressCounters, tables, () => sweep(tables, groupTimeMs)),
    async groupTimeCorrected(tables, byMs) {
      await postpone(tables, byMs)
      await postponeReleases(tables, byMs)
      await postponeWaits(tables, byMs)
      await postponePruning(tables, byMs)
      await postponeReminders(tables, byMs)
    },
    isHousekeeping: ({ type }) => type === 'bind',
    progressCounters,
    dateSetBack,
    audit: productsViews,
    async restored(tables, { gap, atMs }) {
      await checkPicturesAgain(tables)
      await enterSlot(group, tables)
      await skipNumbers(gap, tables)
      await restoreStores(gap, tables)
      await pausePartners(tables)
      await restoreOrders(tables)
      await restoreGeneration(tables)
      await restoreHistory(tables)
      await restoreMails(gap, tables)
      await restoreLedger({ gap, atMs }, tables)
    },
    feed: productsFeed(currency),
  }
}

/** Offers to stores and holding times end. Reservations wait for a confirm or a release. */
async function sweep(tables: TableSession, groupTimeMs: number): Promise<'more' | 'done'> {
  await keepCounterInMemory(tables)
  await notifyMoreTills(tables)
  const left = [
    await setTestOrdersAside(tables),
    await routeDueOrders(tables, groupTimeMs),
    await reviewMoreSellers(tables),
    await markMoreItems(tables),
    await updateMorePickups(tables, groupTimeMs),
    await remindSellers(tables, groupTimeMs),
    await releaseDue(tables, groupTimeMs),
    await deleteLeftovers(tables),
  ]
  // One order can weigh as much as all other steps together.
  return left.includes('more') && !left.includes('heavy') ? 'more' : 'done'
}
