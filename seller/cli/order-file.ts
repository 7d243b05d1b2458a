/** `orders download` and `orders upload`: the orders to ship as CSV, and their tracking numbers. */
import type { Command } from 'commander'
import { shipmentFileLimits } from '../../common/orders/orders.ts'
import { counted } from '../../common/plural.ts'
import { saveFile } from '../../platform/atomic-file.ts'
import { oneLine } from '../../platform/terminal/style.ts'
import { readBytes } from '../../platform/text-file.ts'
import { ApiProblem } from '../../roles/api/api-problem.ts'
import type { WithOrders } from '../../roles/cli/orders/commands.ts'
import { printResult } from '../../roles/cli/output.ts'
import type { ShipmentResult } from '../api/shipment-result.ts'
import type { SellerClient } from '../api.ts'

function resultText({ line, orderId, outcome, detail, warnings }: ShipmentResult): string {
  const subject = orderId === null ? `Line ${line}` : `Order ${orderId}`
  return oneLine([`${subject}: ${outcome}.`, detail, ...warnings].filter(Boolean).join(' '))
}

export function addOrderFile(orders: Command, run: WithOrders<SellerClient>): void {
  orders
    .command('download')
    .argument('<file>', 'where to save it')
    .description('save the orders to ship as CSV, for a spreadsheet')
    .option('--plain', 'for a label program: no apostrophe before postcodes and phone numbers')
    .action((file: string, { plain = false }) =>
      run(async (context) => {
        saveFile(file, await context.client.downloadShipments({ plain }))
        const text = plain
          ? `${file} is for a label program. A spreadsheet would change its postcodes.`
          : `${file} is for a spreadsheet. For a label program, add --plain.`
        printResult(context, { file }, text)
      }),
    )
  orders
    .command('upload')
    .argument('<file>', 'CSV or .xlsx, with the columns "Order" and "Tracking number"')
    .description('ship the orders for which a file has tracking numbers')
    .option('--dry-run', 'only say what would happen')
    .action((file: string, { dryRun = false }) =>
      run(async (context) => {
        const bytes = readBytes(file, shipmentFileLimits.bytes)
        const upload = await context.client.uploadShipmentFile(bytes, { dryRun })
        const lines = upload.results.map(resultText)
        const heading = dryRun ? ['Nothing is changed. This would happen:'] : []
        const text =
          lines.length === 0 ? 'The file has no orders.' : [...heading, ...lines].join('\n')
        printResult(context, upload, text)
        const refused = upload.results.filter(({ outcome }) => outcome === 'refused').length
        if (refused === 0) return
        throw new ApiProblem(409, { detail: `${counted(refused, 'row')} cannot be shipped.` })
      }),
    )
}
