/** What a checkout costs, also when its changes follow a backup, and rolling those forward. */
import { mkdirSync, readdirSync } from 'node:fs'
import { join } from 'node:path'
import { setTimeout as sleep } from 'node:timers/promises'
import { rollForward } from '../../../../operations/backup/changes/roll-forward.ts'
import { unseal } from '../../../../operations/backup/sealed/archive.ts'
import { createKeyFile, readKeyFile } from '../../../../operations/backup/sealed/keys.ts'
import { openRepository } from '../../../../operations/backup/repository/open.ts'
import { readStatus } from '../../../../operations/cluster/status/status.ts'
import { findNewest } from '../../../../operations/restore/find.ts'
import { seldom, until } from '../../../../platform/until.ts'
import { mixes } from '../../marketplace/mixes.ts'
import { costOf } from '../../marketplace/together.ts'
import { totalMs } from '../../processor-time.ts'
import { gatherCrowd, type Market, openWhole } from '../market.ts'
import { check, type Figures, measured, type Row, type Side, stopwatch } from '../row.ts'

/** The supervisor sends the changes, if the marketplace keeps backups. */
export function checkout(market: Market): Row[] {
  const buyWithoutPause = async (): Promise<Figures> => {
    const trade = await gatherCrowd(market, 'buy', 10)
    // On a busy machine, a shorter run may see no checkout end.
    const run = await trade(market.loadMs, Math.max(market.loadMs, 5_000))
    const { perCall, callsPerSecond, errors } = costOf(run, mixes.buy, 0)
    check(callsPerSecond > 0 && run.toTheEnd.errorCount === 0, errors)
    return {
      'checkouts/s': callsPerSecond,
      'processor time for each, ms': totalMs(perCall),
      'of that in the supervisor, ms': perCall.get('launcher') ?? 0,
    }
  }
  return [measured('ten buyers', buyWithoutPause)]
}

const backupsOf = ({ folder }: Side): string => join(folder, 'backups')
const keyFileOf = ({ folder }: Side): string => join(folder, 'backups.key')

export async function openWithBackups(side: Side): Promise<Market> {
  mkdirSync(backupsOf(side))
  const BACKUP_KEY = (await createKeyFile(keyFileOf(side))).setting
  const settings = { BACKUP_DIR: backupsOf(side), BACKUP_KEY, BACKUP_INTERVAL_MINUTES: '1440' }
  return await openWhole(side, { settings })
}

export async function changes(market: Market): Promise<Row[]> {
  await untilAllIsStored(market)
  const idle = async (): Promise<Figures> => {
    const before = readdirSync(backupsOf(market)).length
    check(before > 0, { files: before })
    // Changes are stored within ten seconds.
    await sleep(11_000, undefined, { signal: market.scope.signal })
    return { 'files that are stored': readdirSync(backupsOf(market)).length - before }
  }
  return [
    measured('without clients', idle),
    ...checkout(market),
    measured('rolling forward', () => roll(market)),
  ]
}

/** As a restore does it. */
async function roll(market: Market): Promise<Figures> {
  const { folder: workFolder, scope } = market
  await untilAllIsStored(market)
  await market.cluster.stop()
  const key = await readKeyFile(keyFileOf(market))
  const repository = openRepository({ kind: 'folder', path: backupsOf(market) })
  const found = await findNewest(repository, key)
  const path = join(workFolder, 'backup.gz')
  await unseal(found.open(), key, path)
  const { signal } = scope
  const options = { found, repository, key, path, workFolder, untilMs: undefined, signal }
  const { result, tookMs } = await stopwatch(() => rollForward(options))
  const purchases = result.totals['customers.purchases'] ?? 0
  check(purchases > 0 && result.pieces > 0, result)
  return { purchases, 'all of them, s': tookMs / 1_000 }
}

async function untilAllIsStored({ target }: Market): Promise<void> {
  const isStored = async (): Promise<boolean> =>
    (await readStatus(target.cluster)).every(({ group, replication }) => {
      const { changes, hasBackup } = replication?.unsaved ?? {}
      return !['customers', 'products'].includes(group) || (hasBackup && changes === 0)
    })
  await until(isStored, 'the backups have all changes', seldom)
}
