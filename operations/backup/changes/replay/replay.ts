/** Loads a backup into temporary databases, applies the collected changes, and writes a new backup. */
import { hash } from 'node:crypto'
import type { Client } from 'pg'
import { to as copyTo } from 'pg-copy-streams'
import { refuseNewer } from '../../../../common/newer-data.ts'
import type { ListedPayment } from '../../../../payment-soap/ledger-copy.ts'
import { isRestorable } from '../../../../replication/state-machine/restore.ts'
import { stateVersion } from '../../../../replication/state-machine/versions.ts'
import { UsageError } from '../../../../roles/cli/failures.ts'
import { writeGroups } from '../../backup.ts'
import { type BackupWriter, type Header, type RowsLine, stateVersionOf } from '../../file.ts'
import { linesOf, rowOf } from '../../lines.ts'
import { inBatches } from '../../payments.ts'
import { readBackup } from '../../read.ts'
import type { Reached } from './follow.ts'
import { GroupReplay } from './group.ts'
import type { Scratch } from './scratch.ts'
import type { Spool } from './spool.ts'

type Job = {
  /** Of the plain backup. */
  readonly path: string
  readonly header: Header
  /** It has the changes from the backup's positions up to `reached`. */
  readonly spool: Spool
  readonly reached: Reached
  readonly scratch: Scratch
  /** Gets the text for the line that shows progress. */
  readonly show: (doing: string) => void
}

type Parts = { readonly groups: readonly GroupReplay[]; readonly ledger: LedgerReplay }

/** Throws UsageError, NewerData, AppError, or the error of the database or the file system. */
export async function replayInto(writer: BackupWriter, job: Job): Promise<void> {
  job.show('Loading the backup, to apply the changes to it')
  const parts = await openParts(job)
  await load(parts, job)
  await apply(parts, job)
  job.show('Writing the backup with its changes')
  await write(parts, writer, job)
}

async function openParts({ header, scratch }: Job): Promise<Parts> {
  const groups: GroupReplay[] = []
  for (const group of Object.keys(header.tables) as RowsLine['group'][]) {
    requireKnown(stateVersionOf(header, group))
    groups.push(await GroupReplay.open(group, header, await scratch.createDatabase(group)))
  }
  return { groups, ledger: await LedgerReplay.open((await scratch.createDatabase('ledger')).plain) }
}

function requireKnown(version: number): void {
  refuseNewer('The data in the backup', { found: version, known: stateVersion })
  if (isRestorable(version)) return
  throw new UsageError(
    `The backup is of version ${version} of the data, which no release of Agora had. Restore it ` +
      'with the build that has made it, and then upgrade that marketplace.',
  )
}

async function load({ groups, ledger }: Parts, { path }: Job): Promise<void> {
  // The restore looks for repeated payments in the new file.
  for await (const line of readBackup(path, { isOwn: true })) {
    if ('payments' in line) await ledger.put(line.payments)
    else if ('rows' in line) await groups.find(({ group }) => group === line.group)?.load(line)
  }
}

/** The parts know nothing of each other, so one can compute while another waits for its database. */
async function apply({ groups, ledger }: Parts, job: Job): Promise<void> {
  const { spool, header, reached } = job
  const sumOf = (positions: Header['positions']): number =>
    Object.values(positions ?? {}).reduce((sum, position) => sum + position, 0)
  const all = sumOf(reached.positions) - sumOf(header.positions)
  let applied = 0
  const onApplied = (count: number): void => {
    applied += count
    job.show(`Applying the changes: ${Math.floor((100 * applied) / all)} %`)
  }
  const applyPayments = async (): Promise<void> => {
    for await (const lines of spool.batchesOf<ListedPayment>('ledger')) {
      await ledger.put(lines.map(([, payment]) => payment))
      onApplied(lines.length)
    }
  }
  await Promise.all([
    ...groups.map((one) => one.apply(spool.batchesOf(one.group), onApplied)),
    applyPayments(),
  ])
}

async function write({ groups, ledger }: Parts, writer: BackupWriter, job: Job): Promise<void> {
  const { id, currency, currencyDecimals, secretMark } = job.header
  const { positions, atMs } = job.reached
  await writeGroups(writer, await Promise.all(groups.map((one) => one.rows())), {
    // These three decide the rows.
    id: hash('sha256', JSON.stringify([id, positions, stateVersion])).slice(0, 16),
    takenAt: new Date(atMs).toISOString(),
    currency,
    currencyDecimals,
    ...(secretMark !== undefined && { secretMark }),
    positions,
  })
  for await (const payments of inBatches(ledger.payments())) await writer.write({ payments })
}

const tableSql = `
  CREATE UNLOGGED TABLE payments (
    reference text COLLATE "C" PRIMARY KEY,
    place     bigint GENERATED ALWAYS AS IDENTITY,
    payment   text NOT NULL
  )`

const putSql = `
  INSERT INTO payments (reference, payment) SELECT * FROM unnest($1::text[], $2::text[])
  ON CONFLICT (reference) DO UPDATE SET payment = excluded.payment`

/** The payments in a temporary database: the latest state of each, in the order of their first. */
class LedgerReplay {
  readonly #client: Client

  private constructor(client: Client) {
    this.#client = client
  }

  static async open(client: Client): Promise<LedgerReplay> {
    await client.query(tableSql)
    return new LedgerReplay(client)
  }

  /** Each replaces an earlier one with its reference, and keeps that one's place. */
  async put(payments: readonly ListedPayment[]): Promise<void> {
    // One statement cannot write a row twice. As JSON, any reference is a text that can be stored.
    const latest = new Map(payments.map((payment) => [JSON.stringify(payment.reference), payment]))
    const texts = [...latest.values()].map((payment) => JSON.stringify(payment))
    await this.#client.query(putSql, [[...latest.keys()], texts])
  }

  async *payments(): AsyncGenerator<ListedPayment> {
    const copy = copyTo('COPY (SELECT payment FROM payments ORDER BY place) TO STDOUT')
    for await (const line of linesOf(this.#client.query(copy))) {
      yield JSON.parse(String(rowOf(line)[0]))
    }
  }
}
