/**
 * The settings of a cluster, found through its data directory. The environment comes first, then
 * what `./agora up` recorded, then the defaults. So `./agora status` finds a cluster wherever `up`
 * put it.
 */
import { existsSync } from 'node:fs'
import { isLoopback, type Member } from '../../common/host-port.ts'
import { groupNumbers, productGroupName, SLOTS } from '../../common/product-groups.ts'
import {
  explained,
  loadConfig,
  processEnvironment,
  shellEnvironment,
  type Tolerance,
} from '../../platform/config.ts'
import { PartialSecretError, parsePart } from '../../platform/secrets/cluster-key.ts'
import { ConfigError, type Environment } from '../../platform/config-reader.ts'
import { isOpen } from '../../platform/http/listen-address.ts'
import { readJson, RefusedFile } from '../../platform/text-file.ts'
import { UsageError } from '../../roles/cli/failures.ts'
import { withoutBackups } from './config/backups.ts'
import { type ClusterConfig, clusterConfig } from './config.ts'
import { type ClusterDirectory, ownDirectory, openDirectory } from './directory.ts'
import { refuseCopy } from './directory/copy.ts'
import { madeWith, shapeOfSharing } from './directory/made-with.ts'
import {
  applyMemberChanges,
  formatMembers,
  type MemberChanges,
  MemberChangesError,
  parseMembers,
  readMemberChanges,
} from './directory/member-changes.ts'
import {
  type ClusterShape,
  defaultShape,
  localAddresses,
  membersVariable,
  planCluster,
  type ReplicaGroup,
  replicaGroups,
} from './plan.ts'
import { withoutStripe } from './processes/environment.ts'
import { runningSupervisor } from './processes/running.ts'
import { environmentIn } from './directory/rehearsal.ts'
import {
  addressVariables,
  engineVariables,
  fromFileKey,
  optionalVariables,
  runningVariables,
  sharedVariables,
} from './config/variables.ts'
import { refuseSharedDatabase } from './config/database-url.ts'
import { refuseUnfinishedRestore } from './directory/unfinished-restore.ts'

export type Cluster = {
  readonly directory: ClusterDirectory
  readonly config: ClusterConfig
  /** Contains the secret. See processes/environment.ts. */
  readonly environment: Readonly<Record<string, string>>
  /** The products group that a command is about. Default: the first. */
  readonly productGroup?: number
  /** What it was loaded from, so that withSettings() can do that again. */
  readonly source?: Source
}

type Source = {
  /** The environment, completed by `.env`. */
  readonly given: Environment
  /** What flags, the data and earlier starts say. */
  readonly settings: Readonly<Record<string, string>>
  /** The addresses that the environment may set. */
  readonly fromEnvironment: readonly string[]
  readonly tolerates?: Tolerance | undefined
}

/** The environment from which the cluster was loaded, completed by `.env`. */
export function givenTo({ source }: Cluster): Environment {
  return source?.given ?? processEnvironment()
}

function givenIn(directory: ClusterDirectory): Environment {
  return environmentIn(directory, processEnvironment())
}

/** The products group that a command is about. */
export function productsOf({ config, productGroup = 1 }: Cluster): ReplicaGroup {
  const members = config.productGroups[productGroup - 1] ?? []
  return { kind: 'products', name: productGroupName(productGroup), members }
}

export function customersOf({ config }: Cluster): ReplicaGroup {
  return { kind: 'customers', name: 'customers', members: config.customerDbs }
}

/** The cluster, for a command about another products group. Throws UsageError. */
export function aboutProducts(cluster: Cluster, productGroup: number): Cluster {
  const { length } = cluster.config.productGroups
  if (productGroup <= length) return { ...cluster, productGroup }
  throw new UsageError(
    `There is no ${productGroupName(productGroup)}: PRODUCT_GROUPS is ${length}.`,
  )
}

/**
 * For `up`. A shape on the command line decides the addresses, whatever the environment says.
 * Without one, the environment decides, then the shape that the data was made with, then the
 * default shape. Throws UsageError.
 */
export function newCluster(dataDir: string | undefined, shape: Partial<ClusterShape>): Cluster {
  const directory = openDirectory(dataDir)
  refuseUnfinishedRestore(directory)
  refuseSharedDatabase(givenIn(directory))
  const made = orRefuse(() => madeWith(directory))
  const addresses = orRefuse(() => changedAddresses(directory, completeShape(directory, shape)))
  const settings = { ...addresses, CURRENCY: made?.currency ?? '', ...trialSettings(directory) }
  const { portals, productGroups, ...others } = shape
  const isPortals = (name: string): boolean => name.endsWith('_PORTALS')
  // Adding portals or groups moves nothing else.
  const isFree = (name: string): boolean =>
    name === 'PRODUCT_GROUPS'
      ? productGroups === undefined
      : Object.keys(others).length === 0 && !(isPortals(name) && portals !== undefined)
  const fromEnvironment = addressVariables.filter(isFree)
  const secret = (): string => directory.secret()
  return unlessCopy(loadCluster(directory, settings, { fromEnvironment, secret }))
}

/** For whatever starts processes, or acts for the marketplace. Throws UsageError. */
function unlessCopy(cluster: Cluster): Cluster {
  refuseCopy(cluster.directory, cluster.config)
  return cluster
}

/** An added member has the address that it was given. The one that its id suggests may be taken. */
function changedAddresses(
  directory: ClusterDirectory,
  shape: ClusterShape,
): Record<string, string> {
  const addresses = localAddresses(shape)
  const products = groupNumbers(shape.productGroups ?? 1).map(productGroupName)
  for (const name of ['customers' as const, ...products]) {
    const variable = membersVariable(name)
    const changes = readMemberChanges(directory, name)
    addresses[variable] = formatMembers(
      applyMemberChanges(parseMembers(addresses[variable]), changes),
    )
  }
  return addresses
}

/** What `up` starts in this directory, if its command line says `shape`. */
export function completeShape(
  directory: ClusterDirectory,
  shape: Partial<ClusterShape>,
): ClusterShape {
  // If it is not valid, the configuration says so.
  const given = Number(givenIn(directory).PRODUCT_GROUPS)
  const groups = groupNumbers(SLOTS).includes(given) ? { productGroups: given } : {}
  return { ...defaultShape, ...lastShape(directory), ...groups, ...shape }
}

/** Undefined: the directory has no data. */
export function lastShape(directory: ClusterDirectory): Partial<ClusterShape> | undefined {
  const isSharing = engineVariables.every((name) => givenIn(directory)[name] === 'postgres')
  return orRefuse(() => (isSharing ? shapeOfSharing(directory) : madeWith(directory)?.shape))
}

/** For `start-server-group`: it begins or joins the cluster of this configuration. */
export function joinedCluster(dataDir: string | undefined): Cluster {
  const directory = openDirectory(dataDir)
  refuseUnfinishedRestore(directory)
  const secret = (): string => {
    const known = directory.readSecret()
    if (known !== undefined || isOnOneMachine(plannedCluster(dataDir))) return directory.secret()
    throw new UsageError(`CLUSTER_SECRET is not set. This cluster has several machines, which recognise each other by it.
  To make one:            openssl rand -base64 32
  Then, on each machine:  set it as CLUSTER_SECRET, in the environment or in .env`)
  }
  const fromFile = directory.recordedEnvironment()[fromFileKey]?.split(',') ?? []
  return unlessCopy(knownCluster(directory, secret, { forgotten: fromFile }))
}

export function isOnOneMachine({ config }: Pick<Cluster, 'config'>): boolean {
  return planCluster(config).every(({ host }) => isLoopback(host))
}

/** Whether other machines can reach any of its processes. */
export function isOnNetwork({ config }: Pick<Cluster, 'config'>): boolean {
  return !isOnOneMachine({ config }) || isOpen(config.listenAddress)
}

/** How to restart all processes at once. It follows the word "run". */
export function stopAndStart(cluster: Cluster): string {
  const down = `./agora down${cluster.directory.flag}`
  if (!isOnOneMachine(cluster)) return `${down} on all machines, and only then start them again`
  return `${down}, and then start it as you did before`
}

/** For commands that need a cluster. They create nothing. Throws UsageError if there is none. */
export function existingCluster(dataDir: string | undefined, tolerates?: Tolerance): Cluster {
  return knownCluster(
    openDirectory(dataDir),
    // If the processes have it from their environment, the configuration says that it is missing.
    () => ownDirectory(dataDir).readSecret() ?? '',
    { inherited: runningVariables, tolerates },
  )
}

/** For commands that change a group. A part of the secret does not allow it. */
export function operatorCluster(dataDir: string | undefined, tolerates?: Tolerance): Cluster {
  const cluster = existingCluster(dataDir, tolerates)
  refuseUnfinishedRestore(cluster.directory)
  const part = parsePart(cluster.config.clusterSecret)
  if (part !== undefined) throw new PartialSecretError(part)
  return unlessCopy(cluster)
}

/** For `doctor`, which also works before the first start. */
export function plannedCluster(dataDir: string | undefined, tolerates?: Tolerance): Cluster {
  const directory = openDirectory(dataDir)
  const secret = (): string => directory.readSecret() ?? 'there is no secret yet'
  const inherited = runningSupervisor(directory) === undefined ? sharedVariables : runningVariables
  return knownCluster(directory, secret, { inherited, tolerates })
}

type Inheritance = Pick<Source, 'tolerates'> & {
  /** Taken from the record of the last start, beside the addresses. */
  readonly inherited?: readonly string[]
  /** Not taken from there. */
  readonly forgotten?: readonly string[]
}

/** What the running cluster has recorded comes before the defaults. */
function knownCluster(
  directory: ClusterDirectory,
  secret: () => string,
  { inherited = sharedVariables, forgotten = [], tolerates }: Inheritance = {},
): Cluster {
  const settings: Record<string, string> = localAddresses(defaultShape)
  const recorded = directory.recordedEnvironment()
  // Other variables could make Node run another program.
  for (const name of [...addressVariables, ...inherited]) {
    settings[name] = recorded[name] ?? settings[name] ?? ''
  }
  // Under `up`, an empty variable means that its flags decide.
  const shell = runningSupervisor(directory) === undefined ? shellEnvironment() : {}
  for (const name of optionalVariables) {
    if (forgotten.includes(name) || shell[name] === '') settings[name] = ''
  }
  return loadCluster(directory, settings, { fromEnvironment: addressVariables, secret, tolerates })
}

function trialSettings({ trialSettings: path }: ClusterDirectory): Record<string, string> {
  if (!existsSync(path)) return {}
  const { MARKETPLACE_NAME = '', PARTNERS = '' } = Object(readJson(path))
  const isWhole = [MARKETPLACE_NAME, PARTNERS].every((value) => typeof value === 'string')
  if (isWhole && MARKETPLACE_NAME !== '') return { MARKETPLACE_NAME, CONSORTIUM: PARTNERS }
  throw new RefusedFile(`${path} does not have the settings that up --consortium writes.`)
}

type LoadOptions = Pick<Source, 'fromEnvironment' | 'tolerates'> & {
  /** Called if the environment has none. */
  readonly secret: () => string
}

function loadCluster(
  directory: ClusterDirectory,
  settings: Readonly<Record<string, string>>,
  { secret, ...options }: LoadOptions,
): Cluster {
  const source = { given: { ...givenIn(directory) }, settings, ...options }
  return orRefuse(() => clusterFrom(directory, source, secret))
}

/**
 * What the command that has loaded `cluster` would load with the environment `given`. It creates no
 * secret. Throws ConfigError, MemberChangesError and UsageError.
 */
export function withSettings(cluster: Cluster, given: Environment): Cluster {
  const { directory, config, source } = cluster
  const settings: Record<string, string> = { ...source?.settings, CURRENCY: config.currency }
  for (const name of optionalVariables) {
    const isByFlag = addressVariables.includes(name) && !source?.fromEnvironment.includes(name)
    if (givenTo(cluster)[name] && !isByFlag) settings[name] = ''
  }
  const fromEnvironment = source?.fromEnvironment ?? []
  const next = { given: environmentIn(directory, given), settings, fromEnvironment }
  return unlessCopy(clusterFrom(directory, next, () => directory.readSecret() ?? ''))
}

/** For a restore. Addresses in `given` come before those of `shape`. Throws ConfigError. */
export function clusterWith(
  directory: ClusterDirectory,
  shape: ClusterShape,
  given: Environment,
): Cluster {
  const source = { given, settings: localAddresses(shape), fromEnvironment: addressVariables }
  return clusterFrom(directory, source, () => directory.secret())
}

function clusterFrom(
  directory: ClusterDirectory,
  source: Source,
  secret: LoadOptions['secret'],
): Cluster {
  const { given, settings, fromEnvironment } = source
  const environment: Record<string, string> = { ...settings, DATA_DIR: directory.path }
  // The key may be that of a real marketplace, whose open payments a trial's `settle` would cancel.
  // A restore could also take a trial's backup for the newest.
  if (existsSync(directory.trialSettings)) {
    Object.assign(environment, withoutStripe, withoutBackups, { OPERATOR_EMAIL: '' })
  }
  for (const name of [...fromEnvironment, ...runningVariables]) {
    environment[name] = given[name] || (environment[name] ?? '')
  }
  environment.CLUSTER_SECRET = given.CLUSTER_SECRET || secret()
  const config = loadConfig(clusterConfig, { ...given, ...environment }, source.tolerates)
  // Other terminals find it in cluster.json, even if it is the default.
  environment.CURRENCY = config.currency
  return withMemberChanges({ directory, config, environment, source })
}

/** Throws UsageError if the configuration or members.json is not valid. */
function orRefuse<T>(read: () => T): T {
  try {
    return read()
  } catch (error) {
    if (error instanceof ConfigError) throw new UsageError(explained(error))
    throw error instanceof MemberChangesError ? new UsageError(error.message) : error
  }
}

/**
 * The cluster with the members that `./agora members` has added, moved and removed. Throws
 * ConfigError if they do not fit the other addresses, MemberChangesError if the changes cannot be
 * read.
 */
export function withMemberChanges(cluster: Cluster): Cluster {
  let changed = cluster
  for (const { name, members } of replicaGroups(cluster.config)) {
    const changes = readMemberChanges(cluster.directory, name)
    if (changes.size === 0 || hasLeftLoopback(cluster.directory, { name, members }, changes))
      continue
    changed = withMembers(changed, name, applyMemberChanges(members, changes))
  }
  return changed
}

/** What was changed on loopback says nothing about a group that has since got real addresses. */
function hasLeftLoopback(
  directory: ClusterDirectory,
  { name, members }: Pick<ReplicaGroup, 'name' | 'members'>,
  changes: MemberChanges,
): boolean {
  const isLocal = (list: readonly Member[]): boolean => list.some(({ host }) => isLoopback(host))
  if (isLocal(members)) return false
  const recorded = parseMembers(directory.readRecord()?.environment?.[membersVariable(name)])
  return isLocal(applyMemberChanges(recorded, changes))
}

/** The cluster with these members of one group. Throws ConfigError. */
export function withMembers(
  cluster: Cluster,
  group: ReplicaGroup['name'],
  members: readonly Member[],
): Cluster {
  const environment = { ...cluster.environment, [membersVariable(group)]: formatMembers(members) }
  const { directory, source } = cluster
  const config = loadConfig(
    clusterConfig,
    { ...givenTo(cluster), ...environment },
    source?.tolerates,
  )
  return { directory, config, environment, ...(source && { source }) }
}
