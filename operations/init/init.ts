/** `./agora init`: writes all files of a public marketplace on one machine, or none. */
import { randomBytes } from 'node:crypto'
import * as fs from 'node:fs'
import { dirname, join } from 'node:path'
import { messageOf } from '../../common/errors.ts'
import { isLive } from '../../integrations/stripe/config.ts'
import { loadConfig, settingsAtStart } from '../../platform/config.ts'
import { namesOrNone } from '../../platform/missing-files.ts'
import { liveDataDir } from '../../platform/public-config.ts'
import { addToFile } from '../../platform/settings/add-to-file.ts'
import { settingsPath } from '../../platform/settings/env-file.ts'
import { type ExitCode, exitCodes } from '../../platform/terminal/exit-codes.ts'
import { questionContext } from '../../platform/terminal/questions.ts'
import { write } from '../../platform/terminal/style.ts'
import { UsageError } from '../../roles/cli/failures.ts'
import { say } from '../../roles/cli/output.ts'
import { newKey } from '../backup/sealed/keys.ts'
import { plannedCluster } from '../cluster/cluster.ts'
import { type ClusterConfig, clusterConfig } from '../cluster/config.ts'
import { formatMachineKey } from '../cluster/config/backup-key.ts'
import { type ClusterDirectory, openDirectory } from '../cluster/directory.ts'
import { whyNotFounded, whyNotMounted } from '../cluster/directory/founded.ts'
import { markPublic, readPublicMark } from '../cluster/directory/public-mark.ts'
import { runningParts } from '../cluster/processes/running.ts'
import { fileNames, isTaken, type ServiceFile, serviceFiles, typed } from './files.ts'
import { howToFinish, howToMove, proveKeyMoved } from './key-proof.ts'
import {
  type Answers,
  type Question,
  questions,
  type Topic,
  withoutRepository,
} from './questions.ts'
import { problemsOf, settingsOf, settingsText, type Unasked } from './settings.ts'
import { makeBackupFolder, prepareRepository, UnusableRepository } from './repository.ts'

export type InitFlags = Answers & {
  readonly basePort: number
  readonly dataDir?: string
  readonly localAuthority?: boolean
  readonly sharedStore?: boolean
}

type NewFile = { readonly path: string; readonly text: string; readonly isSecret?: boolean }

/**
 * `folder` gets the files. Resolves with the exit code. Throws UsageError, or the error of the file
 * system.
 */
export async function init(flags: InitFlags, folder = dirname(settingsPath)): Promise<ExitCode> {
  const at = (name: string): string => join(folder, name)
  const directory = openDirectory(flags.dataDir ?? at(liveDataDir))
  // Before the questions, so that nobody answers them in vain.
  refuseUnfinished(directory, at('.env'))
  refuseTaken(['.env', ...Object.values(fileNames)].map(at))
  refuseOtherMarketplaces(directory, folder)
  const { key, text: keyText } = await newKey()
  const unasked = {
    secret: randomBytes(32).toString('base64url'),
    backupKey: key.setting,
    basePort: flags.basePort,
    dataDir: flags.dataDir === undefined ? liveDataDir : directory.path,
    stripeApiUrl: process.env.STRIPE_API_URL ?? '',
    isLocalAuthority: flags.localAuthority === true,
  }
  const { answers, config, repositoryWarnings } = await askUntilRepositoryWorks(flags, unasked)
  const settings = settingsOf(answers, unasked)
  const { sellerServers: sellers, buyerServers: buyers, backups, shopName: name } = config
  const service = serviceFiles({ settings, sellers, buyers, folder })
  const keyFile = { path: at(fileNames.key), text: keyText, isSecret: true }
  const files = [
    { path: at('.env'), text: settingsText(answers, unasked), isSecret: true },
    ...service,
    ...(backups === undefined ? [] : [keyFile]),
  ]
  writeAll(files, () =>
    markPublic(directory, { name, awaits: backups ? 'backup key' : 'first start' }),
  )
  printWarnings([
    ...repositoryWarnings,
    ...backupWarnings(config, directory),
    ...(config.mail.smtp ? [] : ['Without SMTP_URL, no emails are sent.']),
    ...[folder, unasked.dataDir].flatMap(serviceWarnings),
  ])
  if (backups !== undefined) {
    const toMove = { path: keyFile.path, setting: key.setting }
    if (!process.stdin.isTTY) {
      say(`\n${howToMove(toMove)}\n\n${howToFinish}`)
      return exitCodes.conflict
    }
    say('')
    await proveKeyMoved(toMove)
    markPublic(directory, { name, awaits: 'first start' })
  }
  printOpening(service, config)
  return exitCodes.ok
}

type Accepted = {
  readonly answers: Answers
  readonly config: ClusterConfig
  readonly repositoryWarnings: readonly string[]
}

/** Without a terminal, it throws instead of asking again. `before` has the answers that have failed. */
async function askUntilRepositoryWorks(
  flags: InitFlags,
  unasked: Unasked,
  before?: Answers,
): Promise<Accepted> {
  const answers = await completeAnswers(before ? withoutRepository(before) : flags, unasked, before)
  const config = loadConfig(clusterConfig, settingsOf(answers, unasked))
  if (config.backups === undefined) return { answers, config, repositoryWarnings: [] }
  try {
    const repositoryWarnings = await prepareRepository(
      config.backups.repository,
      flags.sharedStore === true,
    )
    return { answers, config, repositoryWarnings }
  } catch (error) {
    if (!(error instanceof UnusableRepository && process.stdin.isTTY)) throw error
    say(`\n${error.reason}\nCorrect that, and answer again. Your other answers are kept.`)
    return await askUntilRepositoryWorks(flags, unasked, answers)
  }
}

const topics = Object.keys(questions) as Topic[]
const flagOf = (topic: Topic): string => questions[topic].flag.replace(/ .*/, '')

/**
 * Completes the flags to answers that the configuration accepts. Asks for what is missing, if there
 * is a terminal, and suggests what was answered `before`. Throws UsageError with all problems.
 */
async function completeAnswers(
  given: Answers,
  unasked: Unasked,
  before: Answers = {},
): Promise<Answers> {
  let answers: Answers = {}
  const problems: string[] = []
  for (const topic of topics) {
    const question = questions[topic]
    const problemWith = (text: string): string | undefined => {
      if (text.trim() === '' && question.isRequired) return 'an answer'
      const own = question.check?.(text.trim(), answers)
      const found = problemsOf(settingsOf({ ...answers, [topic]: text.trim() }, unasked))
      return own ?? question.variables.map((name) => found.get(name)).find(Boolean)
    }
    if (question.only?.when(answers) === false) {
      // The environment may have keys for another purpose.
      if (given[topic] && question.environment === undefined) {
        problems.push(`${flagOf(topic)} needs ${question.only.needs}.`)
      }
      continue
    }
    const usual = before[topic] ?? question.usual?.(answers) ?? ''
    const mayAsk = process.stdin.isTTY && problems.length === 0
    const text = given[topic] ?? (mayAsk ? await ask(question, usual, problemWith) : usual)
    const problem = problemWith(text)
    const isFollowUp = given[topic] === undefined && usual !== '' && problems.length > 0
    if (problem !== undefined && !isFollowUp) {
      const isMissing = text.trim() === '' && question.isRequired
      problems.push(`${flagOf(topic)}${isMissing ? ' is missing' : `: expected ${problem}`}.`)
    }
    answers = { ...answers, [topic]: text.trim() }
  }
  const [other] = problemsOf(settingsOf(answers, unasked))
  if (problems.length === 0 && other !== undefined) {
    problems.push(`With these answers and flags, ${other[0]} is not valid: expected ${other[1]}.`)
  }
  if (problems.length === 0) return answers
  throw new UsageError([...problems, 'Nothing was written. See ./agora init --help.'].join('\n'))
}

async function ask(
  { prompt: message, isMasked }: Question,
  usual: string,
  problemWith: (text: string) => string | undefined,
): Promise<string> {
  const { input, password } = await import('@inquirer/prompts')
  const validate = (text: string): true | string => {
    const problem = problemWith(text)
    return problem === undefined || `Expected ${problem}.`
  }
  const context = questionContext()
  try {
    if (isMasked) return await password({ message, validate, mask: true }, context)
    return await input({ message, validate, ...(usual && { default: usual }) }, context)
  } catch (error) {
    if (Object(error).name === 'ExitPromptError') throw new UsageError('Nothing was written.')
    throw error
  }
}

/** `./agora init --finish`. Throws like init(). */
export async function finishInit(): Promise<void> {
  const { config, directory } = plannedCluster(undefined)
  const mark = readPublicMark(directory)
  if (mark?.awaits === undefined || mark.mayJoin) {
    throw new UsageError(
      `There is nothing to finish: no new marketplace waits in ${directory.path}.`,
    )
  }
  const { sellerServers: sellers, buyerServers: buyers, backups } = config
  if (mark.awaits === 'backup key' && backups !== undefined) {
    const path = join(dirname(settingsPath), fileNames.key)
    await proveKeyMoved({ path, setting: formatMachineKey(backups.key) })
  }
  markPublic(directory, { ...mark, awaits: 'first start' })
  printOpening(serviceFiles({ settings: settingsAtStart(), sellers, buyers }), config)
}

/** For a marketplace that has its settings already. Throws like init(). */
export function initFromEnv(): void {
  const folder = dirname(settingsPath)
  if (!isTaken(settingsPath)) {
    throw new UsageError(`There is no ${settingsPath}. ./agora init without flags writes one.`)
  }
  const { config, directory } = plannedCluster(undefined)
  const { sellerServers: sellers, buyerServers: buyers, backups } = config
  const service = serviceFiles({ settings: settingsAtStart(), sellers, buyers })
  refuseTaken(service.map(({ path }) => path))
  // It founds no public marketplace, because its data may only be on a disk that is not mounted.
  const problem = whyNotFounded(directory)
  if (problem !== undefined) throw new UsageError(`${problem}\nNothing was written.`)
  if (backups?.repository.kind === 'folder') makeBackupFolder(backups.repository.path)
  const warnings = serviceWarnings(folder)
  if (service.length === 1) {
    warnings.push('A Caddyfile needs SHOP_URLS and DESK_URLS with https://, and no TLS_CERT.')
  } else if (config.trustedProxies.length === 0) {
    warnings.push('Set TRUSTED_PROXIES=loopback, or all clients share the limits of one address.')
  }
  writeAll(service, () => {
    const hasShop = config.siteUrls.buyer.length > 0 && settingsAtStart().PUBLIC === undefined
    // The service can write only to a folder that exists when it starts.
    if (!config.isPublic && !hasShop) return directory.create()
    markPublic(directory, readPublicMark(directory) ?? { name: config.shopName })
    addToFile(settingsPath, { PUBLIC: 'yes' }, 'It starts only in its own data directory.')
  })
  printWarnings(warnings)
  printCommands(service)
}

function refuseUnfinished(directory: ClusterDirectory, settingsFile: string): void {
  const isUnfinished = readPublicMark(directory)?.awaits === 'backup key' && isTaken(settingsFile)
  if (isUnfinished) throw new UsageError(howToFinish)
}

function refuseTaken(paths: readonly string[]): void {
  const taken = paths.filter(isTaken)
  if (taken.length === 0) return
  const other = taken.some((path) => path.endsWith('.env'))
    ? `\nFor only a unit and a Caddyfile that suit your .env: ./agora init --from-env`
    : ''
  const names = taken.map(typed).join(' ')
  throw new UsageError(
    `Nothing was written, because init overwrites nothing. First move away: ${names}${other}`,
  )
}

/** What a new disk has, or an earlier `init` whose marketplace has never run. */
const noData = ['lost+found', 'public.json', 'notices.json']

function refuseOtherMarketplaces(directory: ClusterDirectory, folder: string): void {
  const { path: dataDir } = directory
  const ofMount = whyNotMounted(directory)
  if (ofMount !== undefined) throw new UsageError(`${ofMount}\nNothing was written.`)
  if (namesOrNone(dataDir).some((name) => !noData.includes(name))) {
    throw new UsageError(
      `Nothing was written, because ${typed(dataDir)} has the data of a marketplace, which a new ` +
        'secret would lock. Put its .env back, or move that folder away.',
    )
  }
  // With the new .env, ./agora down would no longer find it.
  if (runningParts(openDirectory(join(folder, '.agora'))).length > 0) {
    throw new UsageError(`Nothing was written, because the demo is running. Stop it: ./agora down`)
  }
}

function backupWarnings({ backups }: ClusterConfig, directory: ClusterDirectory): string[] {
  if (backups === undefined) {
    return ['No backups are made: see docs/operating/backup.md. Until then, keep a copy of .env.']
  }
  if (backups.repository.kind !== 'folder') return []
  const { path } = backups.repository
  const isSameDisk = fs.statSync(path).dev === fs.statSync(directory.path).dev
  const warning = `${path} is on the same disk as the data, and would die with it.`
  return [...(isSameDisk ? [warning] : []), ...serviceWarnings(path)]
}

function serviceWarnings(path: string): string[] {
  if (!/^(\/var)?\/tmp(\/|$)/.test(path)) return []
  return [`The service has temporary folders of its own, so it will not find ${path}.`]
}

/** If one cannot be written, as on a full disk, or if `lastStep` throws, all are removed again. */
function writeAll(files: readonly NewFile[], lastStep: () => void): void {
  const created: string[] = []
  try {
    for (const { path, text, isSecret } of files) {
      const file = fs.openSync(path, 'wx', isSecret ? 0o600 : 0o644)
      created.push(path)
      try {
        fs.writeFileSync(file, text)
        fs.fsyncSync(file)
      } finally {
        fs.closeSync(file)
      }
    }
    lastStep()
  } catch (error) {
    for (const path of created) fs.rmSync(path)
    throw new Error(`Nothing was written: ${messageOf(error)}`, { cause: error })
  }
  say(`Written: ${created.map(typed).join(' ')}`)
}

function printWarnings(warnings: readonly string[]): void {
  if (warnings.length > 0) say(`\n${warnings.map((text) => `warning: ${text}`).join('\n')}`)
}

function printOpening(service: readonly ServiceFile[], config: ClusterConfig): void {
  printCommands(service)
  say(`
The shop then opens at ${config.siteUrls.buyer}, and the desk at ${config.siteUrls.seller}.
${aboutPayments(config)}
New sellers wait for your approval. To get into the office: ./agora operators add NAME`)
}

function aboutPayments(config: ClusterConfig): string {
  if (config.paymentProvider === 'pickup') {
    return 'Orders are real. Buyers pay the sellers at pickup: docs/operating/pickup.md'
  }
  if (isLive(config)) return 'Buyers pay real money.'
  const now =
    config.paymentProvider === 'none'
      ? 'People can browse, but not buy.'
      : 'Buyers pay with test cards, and no money moves.'
  return `${now} To take real money: docs/operating/stripe.md`
}

/** Only the commands go to standard output. */
function printCommands(service: readonly ServiceFile[]): void {
  say('\nThese commands install and start it:')
  for (const command of service.flatMap(({ commands }) => commands)) {
    write('stdout', `  ${command}\n`)
  }
}
