/**
 * The process of bad-files.test.ts. It gives each file to its reader, and prints what came of it
 * and the most memory that the process has had so far.
 */
import { dirname } from 'node:path'
import { readResidentMiB } from '../../../lab/bench/processor-time.ts'
import { readRules } from '../../../buyer/screening/screen.ts'
import { newCluster } from '../../../operations/cluster/cluster.ts'
import { ClusterDirectory } from '../../../operations/cluster/directory.ts'
import { readChangesFile } from '../../../operations/cluster/directory/member-changes.ts'
import { itemLimits } from '../../../common/listings.ts'
import { readBankFile } from '../../../office/work/money/read-bank-file.ts'
import { readContents } from '../../../operations/restore/restore.ts'
import { loadBankFile } from '../../../office/cli/payouts.ts'
import { readLogo } from '../../../operations/cli/settings.ts'
import { Payments } from '../../../payment-soap/payments.ts'
import { HistoryFile } from '../../../platform/terminal/history-file.ts'
import { SessionFile } from '../../../platform/terminal/session-file.ts'
import { inputLines, readTextOrInput } from '../../../platform/text-file.ts'
import { fileAt } from '../../../seller/cli/items/import.ts'
import { readPictures } from '../../../seller/cli/items/pictures.ts'
import { readCatalogue } from '../../../seller/import/read/read.ts'
import { Journal } from '../../../seller/till/journal.ts'
import { readOrders } from '../../../seller/till/order-file.ts'

const dollars = { currency: 'USD', currencyDecimals: 2 }
const directoryOf = (path: string): ClusterDirectory => new ClusterDirectory(dirname(path))

const readers = {
  text: readTextOrInput,
  async script() {
    for await (const line of inputLines()) return line
    return undefined
  },
  backup: readContents,
  rules: (path) => readRules(path, dollars),
  catalogue: (path) =>
    readCatalogue(fileAt(path), { ...dollars, categoryNames: {}, limits: itemLimits }),
  picture: (path) => readPictures([path]),
  logo: readLogo,
  payouts: (path) => readBankFile(loadBankFile(path), { ...dollars, total: 1 }),
  ledger: (path) =>
    Payments.open({
      path,
      ...dollars,
      approvalRate: 1,
      seed: 1,
      nowUnixMs: Date.now,
      failed() {},
    }),
  journal: (path) => new Journal(dirname(path)).read(),
  orders: readOrders,
  history: (path) => new HistoryFile(path).read()[0],
  login: (path) =>
    new SessionFile({ folder: dirname(path), role: 'buyer', servers: ['a'], profile: 'p' }).read(),
  record: (path) => directoryOf(path).readRecord(),
  members: (path) => readChangesFile(directoryOf(path)),
  trial: (path) => newCluster(dirname(path), {}),
  secret: (path) => directoryOf(path).readSecret(),
} satisfies Record<string, (path: string) => unknown>

export type Reader = keyof typeof readers
/** `said` is `nothing` or `something` if the reader has not thrown an error. */
export type Reading = { readonly said: string; readonly peakMiB: number }

/** On Linux, maxRSS begins with the memory that the parent had when it started this process. */
const peakMiB = (): number =>
  readResidentMiB(process.pid).peak || process.resourceUsage().maxRSS / 1_024

for (const [reader, path] of JSON.parse(process.argv[2] ?? '') as [Reader, string][]) {
  // When the buffers of the readers before it are freed would otherwise be chance.
  globalThis.gc?.()
  let said: string
  try {
    said = (await readers[reader](path)) === undefined ? 'nothing' : 'something'
  } catch (error) {
    said = String(error)
  }
  const reading: Reading = { said, peakMiB: peakMiB() }
  console.log(JSON.stringify(reading))
}
