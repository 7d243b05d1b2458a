/** What an encrypted backup has beside the data, so that a restore needs nothing else. */
import { z } from 'zod'
import { SLOTS } from '../../../common/product-groups.ts'
import type { Environment } from '../../../platform/config-reader.ts'
import { namesFile, settingsIn } from '../../../platform/settings/env-file.ts'
import { renameGone } from '../../../platform/settings/gone.ts'
import { variableNames } from '../../../platform/settings/names.ts'
import { readText } from '../../../platform/text-file.ts'
import { type Cluster, givenTo } from '../../cluster/cluster.ts'
import { madeWith } from '../../cluster/directory/made-with.ts'
import { defaultShape } from '../../cluster/plan.ts'
import { runningParts, runningSupervisor, surroundingsOf } from '../../cluster/processes/running.ts'
import { isRehearsal } from '../../cluster/directory/rehearsal.ts'
import { addressVariables, engineVariables } from '../../cluster/config/variables.ts'

const count = z.int().min(1)

export const carriedSchema = z.object({
  /** With CLUSTER_SECRET and CURRENCY. An address is here only if the operator has set it. */
  settings: z.record(z.string(), z.string()),
  /** The text of each file that a setting names, by its variable. */
  files: z.record(z.string(), z.string()).optional(),
  /** How many processes there were. */
  shape: z
    .object({
      customers: count,
      products: count,
      productGroups: count.max(SLOTS),
      sellers: count,
      buyers: count,
      portals: z.int().min(0),
      basePort: count,
    })
    .optional(),
})

export type Carried = z.infer<typeof carriedSchema>

/** They are about the disk or the programs of one machine, or about a single start. */
const leftBehind = [
  'DATA_DIR',
  'DATABASE_URL',
  ...engineVariables,
  'CHROMIUM',
  // What is closed in a container would be open to the network on another machine.
  'LISTEN_ADDRESS',
  'CLUSTER_SECRET_CHANGED',
]

/** Those that have a value and may go to another machine. Others could make Node run a program. */
export function portableSettings(environment: Environment): Record<string, string> {
  const portable = Object.entries(environment).flatMap(([name, value]) =>
    value?.trim() && variableNames().has(name) && !leftBehind.includes(name)
      ? [[name, value] as const]
      : [],
  )
  return Object.fromEntries(portable)
}

export function carriedBy(cluster: Cluster): Carried {
  const { config, environment, directory } = cluster
  const given = { ...givenTo(cluster), ...givenToSupervisors(cluster) }
  // Flags of `up` have chosen the other addresses, and the shape brings those back.
  const decided = Object.entries(environment).map(([name, value]) => [
    name,
    addressVariables.includes(name) && given[name] !== value ? '' : value,
  ])
  const settings = portableSettings({
    ...given,
    ...Object.fromEntries(decided),
    ...(config.areDecimalsChosen && { CURRENCY_DECIMALS: String(config.currencyDecimals) }),
  })
  const shape = {
    customers: config.customerDbs.length,
    products: config.productDbs.length,
    productGroups: config.productGroups.length,
    sellers: config.sellerServers.length,
    buyers: config.buyerServers.length,
    portals: Math.max(config.portals.admin.length, config.portals.order.length),
    basePort: madeWith(directory)?.shape.basePort ?? defaultShape.basePort,
  }
  return { settings, files: filesNamedBy(settings), shape }
}

/** A command in another terminal lacks the variables of the shell that has started the cluster. */
function givenToSupervisors({ directory }: Cluster): Environment {
  if (isRehearsal(directory)) return {}
  const all = runningParts(directory).flatMap((part) => {
    const found = surroundingsOf(runningSupervisor(part) ?? 0)
    return found === undefined ? [] : Object.entries(settingsIn(found.folder, found.environment))
  })
  return portableSettings(renameGone(Object.fromEntries(all)))
}

function filesNamedBy(settings: Readonly<Record<string, string>>): Record<string, string> {
  const files = Object.entries(settings).flatMap(([name, path]) => {
    try {
      return namesFile(name) ? [[name, readText(path.trim())] as const] : []
    } catch {
      // A file that is gone must not prevent the backup of the data. A restore names it.
      return []
    }
  })
  return Object.fromEntries(files)
}
