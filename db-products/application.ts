/** The products group as an Application: its schema, and how each command is applied. */
import { readFileSync } from 'node:fs'
import { assetPath } from '../platform/assets.ts'
import {
  type Application,
  applyWith,
  type Handlers,
  type ValueFrom,
} from '../replication/state-machine/application.ts'
import { changePrice, changeUnits, createItem, createItems } from './apply/items.ts'
import { prefetch } from './apply/prefetch.ts'
import { confirm, release, reserve } from './apply/reservations.ts'
import { vote } from './apply/votes.ts'
import type { ProductsCommand } from './commands/command.ts'
import { beginEpoch, keepProgressInMemory } from './search/changes.ts'
import { inVersionBefore, migrations } from './upgrade.ts'

const handlers = {
  createItem,
  createItems,
  changePrice,
  changeUnits,
  vote,
  reserve,
  confirm,
  release,
} satisfies Handlers<ProductsCommand>

/** The value that a command returns when it succeeds. */
export type ValueOf<Command extends ProductsCommand> = ValueFrom<(typeof handlers)[Command['type']]>

export const apply = applyWith<ProductsCommand>(handlers)

/** Reads schema.sql. */
export function productsApplication(): Application<ProductsCommand> {
  return {
    schemaSql: readFileSync(assetPath('db-products/schema.sql'), 'utf8'),
    migrations,
    inVersionBefore,
    prefetch,
    apply,
    // Nothing expires here. Reservations wait for a confirm or a release, and are never deleted.
    groupTimeMoved: keepProgressInMemory,
    groupTimeCorrected: async () => {},
    stateReplaced: beginEpoch,
  }
}
