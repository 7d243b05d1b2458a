/** What a restore does about the world outside, which has gone on since the backup. */
import { createHash } from 'node:crypto'
import type { Cluster } from '../cluster/cluster.ts'
import { keepSecret } from '../cluster/secrets/keep.ts'
import { secretDigest } from '../../replication/replica/data-settings.ts'
import { gapAfter } from '../../replication/state-machine/gap.ts'
import { UsageError } from '../../roles/cli/failures.ts'
import { say } from '../../roles/cli/output.ts'
import type { Header, RowsLine } from './file.ts'

/** For the rows of this moment, in Unix ms. Throws UsageError. */
export function gapSince(takenAtMs: number, nowMs: number = Date.now()): number {
  const gap = gapAfter(nowMs - takenAtMs)
  if (gap !== undefined) return gap
  const [taken, now] = [takenAtMs, nowMs].map((unixMs) => new Date(unixMs).toISOString())
  throw new UsageError(
    `The backup is of ${taken}, and this machine's clock says ${now}. Nothing was changed. ` +
      'Set the clock, or say with --gap how many ids to leave out.',
  )
}

/** Of its oldest part, if it was salvaged. */
export function momentOf({ takenAt, salvaged = {} }: Header): number {
  return Math.min(
    ...[takenAt, ...Object.values(salvaged)].map((time = takenAt) => Date.parse(time)),
  )
}

/** For the row of a group's binding: the ids that its marketplace has had. */
export function marketplacesIn(header: Header, line: RowsLine): string[][] {
  if (line.table !== 'binding') return []
  const former = valuesIn('former', header, line).flatMap((list) => JSON.parse(String(list)))
  return [[...former, ...valuesIn('marketplace', header, line)].map(String)]
}

/** Our sellers may have shipped these since. The copy of a partner's order has no seller. */
export function countOpenOrders(header: Header, line: RowsLine): number {
  if (line.table !== 'seller_orders') return 0
  const sellers = valuesIn('seller_id', header, line)
  const states = valuesIn('state', header, line)
  return states.filter((state, place) => state === 'open' && sellers[place] !== null).length
}

function valuesIn(column: string, { tables }: Header, { group, table, rows }: RowsLine): unknown[] {
  const { columns = [] } = tables[group]?.find(({ name }) => name === table) ?? {}
  const place = columns.findIndex(({ name }) => name === column)
  return rows.map((row) => row[place])
}

export function aboutOpenOrders(count: number, moment = 'the backup'): string {
  return (
    `Open orders: ${count.toLocaleString('en')}. Tell the sellers to mark again what they have ` +
    `shipped since ${moment}, so that nothing is sent twice.`
  )
}

export const aboutPayouts =
  'Payouts are locked, because some may have been made since the backup. Enter those, or confirm ' +
  'that there were none: ./agora payouts lock says how. Before that, have bank accounts and rates ' +
  'of commission entered again that were changed since. Receipts are numbered in a new series.'

export const aboutVariables =
  'A backup has no variables. Check that COMMISSION_PERCENT and PAYOUT_HOLD_DAYS are as before: ' +
  'without them, new sales have no commission, and the default holding time. Unless this is a ' +
  'rehearsal, also check PAYMENT_PROVIDER and the STRIPE_ variables.'

/** Tells secrets apart. It is too short to confirm a guess. */
export function secretMarkOf({ config }: Cluster): string {
  return createHash('sha256').update(secretDigest(config.clusterSecret)).digest('hex').slice(0, 6)
}

const otherSecret = `This marketplace has another secret than the one that made the backup. So:
- Its consortium key is new. Partners refuse it until you send them your new line.
- The key of the payment service is new, as is each machine's part of the secret.
- A request that is repeated with an idempotency key from before counts as new.
If you have the old secret, put it into CLUSTER_SECRET or the file cluster-secret, and start once
with CLUSTER_SECRET_CHANGED=yes. Passwords, sessions, the keys of tills and webhooks work either way.`

/** Backups of format 1 do not say which secret has made them. */
export function compareSecrets(cluster: Cluster, { secretMark }: Header): void {
  if (secretMark === secretMarkOf(cluster)) keepSecret(cluster.directory)
  else if (secretMark !== undefined) say(otherSecret)
}
