/** The memory and the time of an encrypted backup into SeaweedFS, while people buy. */
import { execFile } from 'node:child_process'
import { promisify } from 'node:util'
import { newKey } from '../../../../operations/backup/sealed/keys.ts'
import { assetPath } from '../../../../platform/assets.ts'
import type { Environment } from '../../../../platform/config-reader.ts'
import { gatherCrowd, type Market, startBucket } from '../market.ts'
import { check, type Figures, type Row, stopwatch } from '../row.ts'

export async function backup(market: Market): Promise<Row[]> {
  const bucket = await startBucket(market)
  const env = {
    ...market.cluster.environment,
    BACKUP_S3_URL: bucket.PICTURES_S3_URL,
    BACKUP_S3_ACCESS_KEY: bucket.PICTURES_S3_ACCESS_KEY,
    BACKUP_S3_SECRET_KEY: bucket.PICTURES_S3_SECRET_KEY,
    BACKUP_KEY: (await newKey()).key.setting,
  }
  const trade = await gatherCrowd(market, 'buy', 4)
  const measure = async (): Promise<Figures> => {
    let taken: Figures = {}
    const { toTheEnd } = await trade(3_000, async () => {
      taken = await backUp(env, market.scope.signal)
    })
    return { ...taken, 'calls meanwhile': toTheEnd.all.calls }
  }
  return [{ title: 'while four buyers buy', measure }]
}

/** Not with resourceUsage(), which begins with the memory of the process that has started this one. */
const printPeak = `data:text/javascript,import { readFileSync } from 'node:fs';
  process.on('exit', () => console.log(readFileSync('/proc/self/status', 'utf8')))`

const megabytesIn: Readonly<Record<string, number>> = { kB: 0.001, MB: 1, GB: 1_000 }

/** `backup --now` does what `up` does in the background, and nothing else shares its memory. */
async function backUp(env: Environment, signal: AbortSignal): Promise<Figures> {
  const words = ['--import', printPeak, assetPath('dist/launcher/main.js'), 'backup', '--now']
  const { result, tookMs } = await stopwatch(() =>
    promisify(execFile)(process.execPath, words, { env, signal }),
  )
  const [, count, unit = ''] = /([\d.]+) ([kMG]B)/.exec(result.stderr) ?? []
  const sizeMB = Number(count) * (megabytesIn[unit] ?? 0)
  const peakMiB = Number(/VmHWM:\s*(\d+)/.exec(result.stdout)?.[1]) / 1_024
  check(sizeMB > 0 && peakMiB > 0, result)
  return { 'size, MB': sizeMB, 'time, s': tookMs / 1_000, 'peak memory (RSS), MiB': peakMiB }
}
