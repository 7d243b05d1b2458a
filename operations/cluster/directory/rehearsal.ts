/**
 * Cuts the directory of a rehearsed restore off from the outside. It has a copy of the real data,
 * and may share `.env` with the real marketplace. So whoever starts it gets none of Agora's
 * variables from there or from the shell, only harmless ones that the rehearsal has stored.
 */
import { existsSync, rmSync } from 'node:fs'
import { z } from 'zod'
import { refuseNewer } from '../../../common/newer-data.ts'
import { writeFileAtomically } from '../../../platform/atomic-file.ts'
import type { Environment } from '../../../platform/config-reader.ts'
import { makePrivateFolder } from '../../../platform/private-folder.ts'
import { publicMarkIn } from '../../../platform/public-config.ts'
import { variableNames } from '../../../platform/settings/names.ts'
import { readJson, RefusedFile } from '../../../platform/text-file.ts'
import type { ClusterDirectory } from '../directory.ts'

const version = 1

/** A list of what is allowed, so that a new variable which names an address is left out, too. */
const harmless: ReadonlySet<string> = new Set([
  'CATEGORY_NAMES',
  'CLUSTER_SECRET_CHANGED',
  'COMMISSION_PERCENT',
  'CURRENCY',
  'CURRENCY_DECIMALS',
  'ITEM_NAME_MAX',
  'ITEMS_MAX',
  'KEYWORD_LENGTH_MAX',
  'KEYWORDS_MAX',
  'MARKETPLACE_NAME',
  'PAYMENT_APPROVAL_RATE',
  'PAYOUT_HOLD_DAYS',
  'SCREENING_RULES',
  'SHOP_NAME',
])

const storedShape = z.object({ settings: z.record(z.string(), z.string()) })

export function isRehearsal(directory: ClusterDirectory): boolean {
  return existsSync(directory.rehearsalSettings)
}

/** Makes it the directory of a rehearsal for good, with the harmless ones of `settings`. */
export function markRehearsal(directory: ClusterDirectory, settings: Environment): void {
  const stored = { version, settings: onlyHarmless(settings) }
  makePrivateFolder(directory.runningSettings)
  writeFileAtomically(directory.rehearsalSettings, `${JSON.stringify(stored)}\n`)
  rmSync(publicMarkIn(directory.path), { force: true })
}

/** What counts of `given` in this directory. Throws NewerData or RefusedFile. */
export function environmentIn(directory: ClusterDirectory, given: Environment): Environment {
  if (!isRehearsal(directory)) return given
  const path = directory.rehearsalSettings
  const stored = Object(readJson(path))
  refuseNewer(path, { found: stored.version, known: version })
  const { data } = storedShape.safeParse(stored)
  if (data === undefined) throw new RefusedFile(`${path} is not what a rehearsal writes.`)
  // They are empty and not left out, because processes also inherit the variables of the shell.
  const emptied = Object.fromEntries([...variableNames()].map((name) => [name, '']))
  return { ...given, ...emptied, PUBLIC: 'no', ...onlyHarmless(data.settings) }
}

function onlyHarmless(settings: Environment): Environment {
  return Object.fromEntries(Object.entries(settings).filter(([name]) => harmless.has(name)))
}
