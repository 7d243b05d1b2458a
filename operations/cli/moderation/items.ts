/** The commands of `./agora items`. */
import type { Command } from 'commander'
import { plural } from '../../../common/plural.ts'
import type { Connection } from '../../../office/cli/connection.ts'
import { dismissReports, hideItem, unhideItem } from '../../../office/work/hiding.ts'
import { getItem, listItems, listReports } from '../../../office/work/items.ts'
import { cleanPicturesOfPages } from '../../../office/work/pictures-of-pages.ts'
import { cleanPictures, type UncleanPicture } from '../../../office/work/pictures.ts'
import { exitCodes } from '../../../platform/terminal/exit-codes.ts'
import { printResult } from '../../../roles/cli/output.ts'
import { wholeNumber } from '../../../roles/cli/program.ts'
import type { ClusterConnection } from '../connection.ts'
import {
  addDeclared,
  addOfficeCommand,
  connected,
  type OfficeFlags,
  runConnected,
} from '../flags.ts'

export function addCommands(group: Command): void {
  addDeclared(group, hideItem, unhideItem, getItem, listItems, listReports, dismissReports)
  addOfficeCommand(group, 'clean-pictures', 'remove GPS positions and other metadata from pictures')
    .option('--dry-run', 'list the pictures that have any, and change nothing')
    .action(connected(clean))
  addBucketCommands(group)
}

async function clean(
  connection: Connection,
  { dryRun: isDryRun = false }: { readonly dryRun?: boolean },
): Promise<void> {
  const pictures = [
    ...(await cleanPictures(connection.call(), { isDryRun })),
    ...(await cleanPicturesOfPages(() => connection.call(), { isDryRun })),
  ]
  const lines = pictures.map((picture) => `${picture.path}  ${placeOf(picture)}`)
  const count = `${pictures.length} ${plural(pictures.length, 'picture')}`
  const summary = isDryRun
    ? `Would replace ${count}. Nothing was changed.`
    : `Replaced ${count}. If you have a CDN or a caching proxy, purge these paths there.`
  const text = pictures.length === 0 ? 'No picture has metadata.' : [...lines, summary].join('\n')
  printResult(connection, { isDryRun, pictures }, text)
}

function placeOf(picture: UncleanPicture): string {
  switch (picture.kind) {
    case 'item':
      return picture.itemId
    case 'logo':
      return 'the logo'
    case 'frontPage':
      return 'the front page'
    case 'shop':
      return `the shop of seller ${picture.sellerId}`
  }
}

const bucket = () => import('./bucket.ts')

/** The command fails if `work` resolves with false. */
async function runChecking(
  flags: OfficeFlags,
  work: (connection: ClusterConnection) => Promise<boolean>,
): Promise<void> {
  let isFine = true
  await runConnected(flags, async (connection) => {
    isFine = await work(connection)
  })
  if (!isFine) process.exitCode = exitCodes.error
}

function addBucketCommands(parent: Command): void {
  addOfficeCommand(parent, 'move-pictures', 'move pictures from the rows into the bucket').action(
    (flags) => runChecking(flags, async (connection) => (await bucket()).move(connection)),
  )
  addOfficeCommand(parent, 'check-pictures', 'name the pictures that the bucket has lost')
    .option('--quick', 'only look for missing ones, without reading them')
    .option('--key <keyfile>', 'put them back from the store of backups, which this file opens')
    .action((flags) =>
      runChecking(flags, async (connection) => (await bucket()).check(connection, flags)),
    )
  addOfficeCommand(parent, 'prune-pictures', 'delete long unused pictures from the bucket')
    .option('--days <n>', 'how long they must have been unused', wholeNumber(0), 30)
    .option('--dry-run', 'count them, and change nothing')
    .option('--take-over', 'after a restore: the other marketplace is gone for good')
    .action((flags) =>
      runConnected(flags, async (connection) => (await bucket()).prune(connection, flags)),
    )
}
