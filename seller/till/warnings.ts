/** What would spoil the receipts of a till: a disk that may lose them, or a wrong clock. */
import { accessSync, constants, statfsSync } from 'node:fs'
import { join } from 'node:path'
import type { Books } from './books.ts'
import { durationText, type Warning } from './view.ts'

/** Compacting writes the whole journal again, with up to 40 MB of answered reports. */
const FREE_MIN_BYTES = 100e6
/** The numbers that statfs(2) of Linux gives for tmpfs and ramfs. */
const inMemory: ReadonlySet<number> = new Set([0x01021994, 0x858458f6])
/** Receipts show minutes, and an answer may be seconds old when it arrives. */
export const CLOCK_OFF_MS = 120_000

type FileSystem = { readonly type: number; readonly bavail: number; readonly bsize: number }

export function diskWarnings(folder: string): Warning[] {
  try {
    for (const path of [folder, join(folder, 'journal')]) accessSync(path, constants.W_OK)
    return fileSystemWarnings(folder, statfsSync(folder))
  } catch {
    const text = `The till cannot write to ${folder}, so it cannot sell. Check its disk and its permissions.`
    return [{ code: 'disk-not-writable', text }]
  }
}

export function fileSystemWarnings(folder: string, { type, bavail, bsize }: FileSystem): Warning[] {
  const warnings: Warning[] = []
  if (inMemory.has(type)) {
    const text = `${folder} is in memory, so a reboot loses its receipts. Move it to a disk, and name it with --dir.`
    warnings.push({ code: 'disk-in-memory', text })
  }
  if (bavail * bsize < FREE_MIN_BYTES) {
    const left = `${Math.floor((bavail * bsize) / 1e6)} MB`
    const text = `The disk of ${folder} is nearly full: ${left} are left. Make room, or the till cannot sell.`
    warnings.push({ code: 'disk-full', text })
  }
  return warnings
}

export function clockWarnings({ facts, pending }: Books, nowMs: number): Warning[] {
  const { clockAheadMs, latestMs, receipts } = facts
  const warnings: Warning[] = []
  const advice = 'Receipts would show a wrong time. Check the clock of this machine.'
  if (clockAheadMs !== 0) {
    const off = `${durationText(Math.abs(clockAheadMs))} ${clockAheadMs > 0 ? 'ahead of' : 'behind'}`
    const verb = facts.outage === null ? 'is' : 'was last'
    const text = `The till's clock ${verb} ${off} the marketplace's. ${advice}`
    warnings.push({ code: 'clock-off', text })
  }
  const last = pending.findLast(({ kind }) => kind === 'sale') ?? receipts.at(-1)
  const backMs = Math.max(latestMs, last?.atMs ?? 0) - nowMs
  if (backMs > CLOCK_STEP_MS) {
    const lastMs = (last?.atMs ?? 0) - nowMs
    const what =
      lastMs > CLOCK_STEP_MS
        ? `is ${durationText(lastMs)} before its last receipt`
        : `was set back by at least ${durationText(backMs)}`
    warnings.push({ code: 'clock-set-back', text: `The till's clock ${what}. ${advice}` })
  }
  return warnings
}

/** Time services step a clock back by a few seconds now and then. */
const CLOCK_STEP_MS = 10_000
