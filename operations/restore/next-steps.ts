/** What a restore or a rehearsal leaves to the operator. */
import { existsSync } from 'node:fs'
import { dirname, resolve } from 'node:path'
import type { Carried } from '../backup/sealed/carried.ts'
import type { Cluster } from '../cluster/cluster.ts'
import type { RepositoryConfig } from '../cluster/config/backups.ts'
import { type Installation, serviceFiles, typed, writeServiceFiles } from '../init/files.ts'
import { messageOf } from '../../common/errors.ts'
import { lostTotalText } from '../../common/lost-payments.ts'
import { settingsPath } from '../../platform/settings/env-file.ts'
import { wrap } from '../../platform/terminal/fit.ts'
import { readText } from '../../platform/text-file.ts'
import { shownTime } from '../../roles/cli/output.ts'
import { aboutOpenOrders } from '../backup/lost-time.ts'
import type { Outcome } from './fill.ts'
import type { Moment } from './moment.ts'
import type { Settings } from './settings.ts'
import { payoutLines, SHOWN_MAX } from './until/report.ts'

/** A sentence, and the commands that belong to it. */
type Step = readonly [text: string, ...commands: string[]]

const TEXT_CELLS = 92

type Restored = Outcome & {
  readonly moment: Moment
  /** Of the lists of what `--until` has undone. */
  readonly undonePath: string | undefined
  /** Where the backups go from now on. */
  readonly repository: RepositoryConfig | undefined
}

/** `settings`: all that `.env` has now. It writes the unit and the Caddyfile of a public shop. */
export function afterRestore(cluster: Cluster, settings: Settings, restored: Restored): string {
  const { openOrders, pausedPartners, moment, undonePath } = restored
  const time = shownTime(new Date(moment.atMs).toISOString())
  const steps: Step[] = [...startSteps(cluster, settings), backupStep(restored)]
  if (undonePath !== undefined) {
    steps.push([
      `Passwords and operators are as at ${time}. If a vandal was at work, lock them out at once:`,
      './agora operators list',
      './agora operators password NAME',
    ])
  }
  const { lostPayments } = restored.audit
  if (lostPayments.count > 0) {
    const total = lostTotalText(lostPayments, cluster.config.currencyDecimals)
    steps.push([`${total}. Keep or refund each, in the office or with:`, './agora lost-payments'])
  }
  if (openOrders > 0) steps.push([aboutOpenOrders(openOrders, time)])
  steps.push(payoutStep(cluster, restored))
  if (pausedPartners.length > 0) {
    steps.push([
      `Trade with ${pausedPartners.join(', ')} is paused. To go on:`,
      './agora consortium resume',
    ])
  }
  if (undonePath !== undefined && moment.rewound?.actions.length) {
    steps.push([
      `Repeat what operators have rightly done since then. ${typed(undonePath)} lists it.`,
    ])
  }
  steps.push([`All else after ${time} is lost. What that means: docs/operating/after-a-restore.md`])
  const lines = steps.flatMap(([text, ...commands], place) => [
    ...wrap(text, TEXT_CELLS).map((line, row) => (row === 0 ? `${place + 1}. ` : '   ') + line),
    ...commands.map((command) => `     ${command}`),
  ])
  return `The marketplace is restored, and not running yet. What is left to do:\n${lines.join('\n')}`
}

function payoutStep({ config }: Cluster, { moment, undonePath = '' }: Restored): Step {
  const { payouts = [], endAtMs = moment.atMs, unchecked } = moment.rewound ?? {}
  const time = shownTime(new Date(unchecked?.afterMs ?? endAtMs).toISOString())
  const unlock = './agora payouts unlock --yes'
  const others = `any after ${time}, ./agora payouts lock says how to enter them`
  if (payouts.length === 0) return [`Payouts are locked. If you have made ${others}. Then:`, unlock]
  const lines = payouts.slice(0, SHOWN_MAX).flatMap((payout) => payoutLines(payout, config))
  if (payouts.length > SHOWN_MAX) lines.push(`# and ${payouts.length - SHOWN_MAX} more`)
  return [
    'Payouts are locked. These were made or marked in the time that is undone. Run the commands of ' +
      `each one that your bank confirms, or it is paid again. ${typed(undonePath)} has them all. If ` +
      `you have made ${others}.`,
    ...lines,
    '# When none is missing:',
    unlock,
  ]
}

function startSteps({ config, directory }: Cluster, settings: Settings): Step[] {
  const named = resolve(dirname(settingsPath), settings.DATA_DIR || '.agora')
  if (named !== directory.path) {
    const text =
      `${settingsPath} still names the data in ${named}. ` +
      `Set DATA_DIR=${directory.path} there, and then start it:`
    return [[text, './agora up']]
  }
  const sites = [...config.siteUrls.buyer, ...config.siteUrls.seller]
  const hosts = sites.filter((url) => url.startsWith('https:')).map((url) => new URL(url).hostname)
  if (hosts.length === 0) return [['Start it:', './agora up']]
  const installation = { settings, sellers: config.sellerServers, buyers: config.buyerServers }
  return [
    [`Let ${[...new Set(hosts)].join(', ')} lead to this machine.`],
    ...serviceSteps(installation),
  ]
}

/** The data is restored whatever goes wrong here, so it does not throw. */
function serviceSteps(installation: Installation): Step[] {
  try {
    const { kept, commands } = writeServiceFiles(installation)
    const start: Step = ['Start it with ./agora up, or install it as a service:', ...commands]
    const others = serviceFiles(installation)
      .filter(({ path, text }) => kept.includes(path) && readText(path) !== text)
      .map(({ path }) => typed(path))
    if (others.length === 0) return [start]
    const check =
      `Check ${others.join(' and ')}, which the restore has left as it was, and which may not suit ` +
      '.env. For new files, move the unit and the Caddyfile away, and run:'
    return [[check, './agora init --from-env'], start]
  } catch (error) {
    const text = `The files of the service were not written: ${messageOf(error)}. Start it:`
    return [[text, './agora up']]
  }
}

function backupStep({ repository }: Restored): Step {
  if (repository === undefined)
    return ['No backups are made. Set them up: docs/operating/backup.md']
  if (repository.kind === 'folder' && !existsSync(repository.path)) {
    return [`Before that start, create or mount ${repository.path}, where the backups go.`]
  }
  const place = repository.kind === 'folder' ? repository.path : repository.bucket.url
  return [`Backups go on, to ${place}. Take the key file off this machine again.`]
}

export function afterRehearsal(
  { directory }: Cluster,
  { settings }: Carried,
  undonePath?: string,
): string {
  const flag = `--data-dir ${typed(directory.path)}`
  const pictures = settings.PICTURES_S3_URL ? '\nIt does not show the pictures of the bucket.' : ''
  const undone = undonePath
    ? `\n${typed(undonePath)} lists the payouts and actions that are undone.`
    : ''
  return `The rehearsal has ended. Its copy has all personal data, and reaches nobody outside.${pictures}${undone}
  To look at it:  ./agora up ${flag}
  To delete it:   ./agora down --purge ${flag}`
}
