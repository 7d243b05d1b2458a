/** Makes the backup of an earlier moment fit to go back to: it gets the payments of the end. */
import { hash } from 'node:crypto'
import { renameSync, rmSync } from 'node:fs'
import { dirname, join } from 'node:path'
import type { ListedPayment } from '../../../payment-soap/ledger-copy.ts'
import { say } from '../../../roles/cli/output.ts'
import { BackupWriter, type Header } from '../../backup/file.ts'
import { inBatches } from '../../backup/payments.ts'
import { readBackup } from '../../backup/read.ts'
import type { BackupStore } from '../../backup/store/store.ts'
import type { Found } from '../find.ts'
import type { Unpacking } from '../unpack.ts'
import { readEnds, type Unchecked } from './ends.ts'
import { readFacts } from './facts.ts'
import { compare, type Later } from './later.ts'
import { uncheckedLines } from './report.ts'
import { timeWithZone } from './time.ts'

export type Rewound = Omit<Later, 'payments'> & {
  /** Nothing is known of the time after this. */
  readonly endAtMs: number
  readonly unchecked: Unchecked | undefined
}

type Given = Omit<Unpacking, 'untilMs'> & { readonly store: BackupStore }

/**
 * `path` has the moment, which has come from `found`. The file is replaced, and the operator is told
 * what is undone. Undefined: the moment is the end.
 */
export async function rewind(found: Found, given: Given): Promise<Rewound | undefined> {
  const { path } = given
  const scratch = join(dirname(path), '1.gz')
  const moment = await readFacts(path)
  const { ends, unchecked } = await readEnds(found, { ...given, path: scratch, moment })
  const endAtMs = Date.parse((ends.at(-1) ?? moment).header.takenAt)
  for (const line of uncheckedLines(unchecked)) say(line)
  if (unchecked === undefined && ends.every(({ header }) => header.id === moment.header.id)) {
    say('The store has nothing after that time, so nothing is undone.')
    return undefined
  }
  const { payments, ...later } = compare(moment, ends)
  if (later.changedPayments > 0) {
    const id = hash('sha256', [moment, ...ends].map(({ header }) => header.id).join()).slice(0, 16)
    await copyWithPayments(path, scratch, { header: { ...moment.header, id }, payments })
    renameSync(scratch, path)
  }
  if (endAtMs === Date.parse(moment.header.takenAt)) return { ...later, endAtMs, unchecked }
  say(`From then to ${timeWithZone(endAtMs)}, all is undone, except for payments and erasures.
  Payments that are new or have changed, and stay so: ${later.changedPayments}
  Accounts that were deleted: ${later.deleted.length}. Addresses: ${later.addresses.length}
  Payouts that are undone, and listed at the end: ${later.payouts.length}`)
  return { ...later, endAtMs, unchecked }
}

type Replaced = { readonly header: Header; readonly payments: readonly ListedPayment[] }

async function copyWithPayments(from: string, to: string, replaced: Replaced): Promise<void> {
  const { positions: _, ...header } = replaced.header
  rmSync(to, { force: true })
  const writer = await BackupWriter.open(to)
  try {
    // As after a salvage, the parts are not of one moment. So the restore settles them.
    const salvaged = Object.keys(header.tables).map((group) => [group, header.takenAt])
    await writer.write({ ...header, salvaged: Object.fromEntries(salvaged) })
    for await (const line of readBackup(from)) if ('rows' in line) await writer.write(line)
    for await (const payments of inBatches(replaced.payments)) await writer.write({ payments })
    await writer.finish()
  } catch (error) {
    await writer.discard()
    throw error
  }
}
