/**
 * Decides which settings of a backup a restore applies on this machine. What is set here comes
 * first, but it must fit the data.
 */
import { existsSync } from 'node:fs'
import { extname, join } from 'node:path'
import { type Carried, portableSettings } from '../backup/sealed/carried.ts'
import type { ClusterDirectory } from '../cluster/directory.ts'
import { type ClusterShape, defaultShape } from '../cluster/plan.ts'
import { addressVariables, engineVariables } from '../cluster/config/variables.ts'
import { isThisMachine } from '../cluster/preflight/ports.ts'
import { hostOf, parseHostPort } from '../../common/host-port.ts'
import { standardDecimals } from '../../common/money.ts'
import { writeFileAtomically } from '../../platform/atomic-file.ts'
import type { Environment } from '../../platform/config-reader.ts'
import { makePrivateFolder } from '../../platform/private-folder.ts'
import { mayShow } from '../../platform/secrets/hide.ts'
import { namesFile } from '../../platform/settings/env-file.ts'
import { readText } from '../../platform/text-file.ts'

export type Settings = Readonly<Record<string, string>>

/** The settings of this machine. The shell overrides the file. */
export type Local = { readonly file: Settings; readonly shell: Environment }

export type Plan = {
  /** For `.env`, which has none of them. */
  readonly added: Settings
  /** The text of each file that is to be written, by its path. */
  readonly files: Settings
  /** Sentences about what will not be as it was. */
  readonly changes: readonly string[]
}

const listening = [...addressVariables, 'OFFICE_SERVERS'].filter(
  (name) => name !== 'PRODUCT_GROUPS',
)
const repositoryPlaces = ['BACKUP_DIR', 'BACKUP_S3_URL']
const isOfRepository = (name: string): boolean => /^BACKUP_(DIR$|S3_)/.test(name)

/** A sentence for each setting of this machine with which the data would not work. */
export function misfits({ settings, shape }: Carried, { file, shell }: Local): string[] {
  const { CURRENCY = 'USD', CURRENCY_DECIMALS = String(standardDecimals(CURRENCY)) } = settings
  const { CLUSTER_SECRET, STRIPE_MARKETPLACE } = settings
  const engines = Object.fromEntries(engineVariables.map((name) => [name, 'replicas']))
  const fixed = { CLUSTER_SECRET, CURRENCY, CURRENCY_DECIMALS, STRIPE_MARKETPLACE, ...engines }
  const places = Object.entries({ 'in .env': file, 'in the environment': shell })
  return places.flatMap(([place, given]) => {
    const wrong = Object.entries(fixed).flatMap(([name, needed]) => {
      const value = given[name]?.trim()
      if (!value || needed === undefined || value === needed.trim()) return []
      const what = mayShow(name, value)
        ? `is ${value}, but the backup has ${needed}`
        : 'is not that of the backup'
      return `${name} ${place} ${what}.`
    })
    const groups = shape?.productGroups ?? 1
    if (Number(given.PRODUCT_GROUPS?.trim() || groups) >= groups) return wrong
    return [...wrong, `PRODUCT_GROUPS ${place} is less than the ${groups} of the backup.`]
  })
}

/** With `hasOwnPorts`, the addresses of the backup are left out. */
export async function planSettings(
  carried: Carried,
  local: Local,
  {
    directory,
    hasOwnPorts,
  }: { readonly directory: ClusterDirectory; readonly hasOwnPorts: boolean },
): Promise<Plan> {
  // The secret goes into the data directory, where it cannot reach another marketplace.
  const { CLUSTER_SECRET: _, ...old } = portableSettings(carried.settings)
  const shell = withoutCopy(local, old)
  const here = { ...portableSettings(local.file), ...shell }
  const changes: string[] = []
  const isElsewhere = (await addressesElsewhere(old)).length > 0
  if (isElsewhere)
    changes.push('The addresses in the backup are those of other machines, and are left out.')
  const movesProcesses = isElsewhere || hasOwnPorts || listening.some((name) => name in here)
  const movesRepository = repositoryPlaces.some((name) => name in here && here[name] !== old[name])
  const isLeftOut = (name: string): boolean =>
    (movesProcesses && (listening.includes(name) || name === 'GROUP_MULTICAST')) ||
    (movesRepository && isOfRepository(name))
  const kept = Object.entries(old).filter(([name]) => !isLeftOut(name))
  // The next start may be in another shell, or a service.
  const fromShell = Object.entries(shell).filter(([name]) => name in old || isOfRepository(name))
  const added = Object.fromEntries(
    [...kept, ...fromShell].filter(([name]) => !(name in local.file)),
  )
  const files: Record<string, string> = {}
  for (const [name, path] of Object.entries(added).filter(
    ([one]) => namesFile(one) && !(one in shell),
  )) {
    const text = carried.files?.[name]
    if (text === undefined) changes.push(`The backup lacks the file of ${name}. Put it at ${path}.`)
    if (text === undefined || hasText(path, text)) continue
    // The backup does not decide where on this machine something is written.
    const copy = join(filesFolder(directory), name.toLowerCase() + extname(path))
    added[name] = copy
    files[copy] = text
    changes.push(`${name} names the copy ${copy}, instead of ${path}.`)
  }
  for (const [name, before] of Object.entries(old)) {
    const now = here[name] ?? (name in local.file ? '' : before)
    if (now !== before) changes.push(aboutOwnValue(name, now, before))
  }
  return { added, files, changes }
}

/**
 * The settings of the shell, without a repository that is only read. It is such a copy if `.env`
 * names another, or if the shell has emptied the variable of the backup's own.
 */
function withoutCopy(local: Local, old: Settings): Settings {
  const [file, shell] = [portableSettings(local.file), portableSettings(local.shell)]
  const isOverridden = (name: string): boolean =>
    name in file ? file[name] !== shell[name] : name in old && local.shell[name] === ''
  if (!repositoryPlaces.some((name) => name in shell) || !repositoryPlaces.some(isOverridden))
    return shell
  const isOfCopy = (name: string): boolean =>
    'BACKUP_S3_URL' in shell ? isOfRepository(name) : name === 'BACKUP_DIR'
  return Object.fromEntries(Object.entries(shell).filter(([name]) => !isOfCopy(name)))
}

function aboutOwnValue(name: string, now: string, before: string): string {
  if (name === 'BACKUP_KEY')
    return 'BACKUP_KEY stays as it is here, so new backups need ANOTHER key file.'
  const isShown = mayShow(name, now) && mayShow(name, before)
  if (isShown)
    return `${name} stays ${now || 'empty'}, as it is set here. The backup has ${before}.`
  return `${name} stays as it is set here. The backup has another value.`
}

/** The variables that name an address which this machine does not have. */
export async function addressesElsewhere(settings: Environment): Promise<string[]> {
  const hostIn = (address: string): string =>
    address.includes('//') && URL.canParse(address)
      ? hostOf(new URL(address))
      : (parseHostPort(address.replace(/^\d+-/, ''))?.host ?? '')
  const elsewhere: string[] = []
  for (const name of listening) {
    const hosts = (settings[name] ?? '').split(',').map((one) => hostIn(one.trim()))
    const areHere = await Promise.all(hosts.filter((host) => host !== '').map(isThisMachine))
    if (areHere.includes(false)) elsewhere.push(name)
  }
  return elsewhere
}

function hasText(path: string, text: string): boolean {
  try {
    return existsSync(path) && readText(path) === text
  } catch {
    return false
  }
}

const filesFolder = ({ path }: ClusterDirectory): string => join(path, 'restored-files')

export function writeFiles(directory: ClusterDirectory, { files }: Plan): void {
  for (const [path, text] of Object.entries(files)) {
    makePrivateFolder(filesFolder(directory))
    writeFileAtomically(path, text)
  }
}

/** Members may have been added or removed, but a new group has 1, 3, 5 or 7. */
export function shapeOf({ shape }: Carried): ClusterShape {
  if (shape === undefined) return defaultShape
  const odd = (members: number): number => Math.min(members + ((members + 1) % 2), 7)
  return { ...shape, customers: odd(shape.customers), products: odd(shape.products) }
}
