/** Imports generated items as a seller does: from a CSV file, with `./agora seller import`. */
import { execFile } from 'node:child_process'
import { appendFileSync, mkdtempSync, rmSync, writeFileSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { promisify } from 'node:util'
import type { Currency } from '../../../common/money.ts'
import { generatedDescription, generatedItem } from '../../../operations/demo/generated.ts'
import { password } from '../../../operations/demo/people.ts'
import { assetPath } from '../../../platform/assets.ts'
import { processEnvironment } from '../../../platform/config.ts'
import { createSellerClient } from '../../../seller/api.ts'
import { type ExportedItem, exportHeader, exportRows } from '../../../seller/import/export-file.ts'
import type { Target } from '../marketplace/cluster.ts'

/** `descriptionLength`: in characters; 0 for none. */
type Catalogue = { readonly items: number; readonly descriptionLength: number }

const account = { username: 'importer', password }
const rowsAtOnce = 1_000

/** Resolves with the seconds from the start of the command to its end. Rejects if a row fails. */
export async function importCatalogue(
  { sellers, ca, currency, currencyDecimals }: Target,
  catalogue: Catalogue,
  signal: AbortSignal,
): Promise<number> {
  const folder = mkdtempSync(join(tmpdir(), 'agora-bench-'))
  const client = createSellerClient({ servers: sellers, ca })
  const fileWith = (name: string, text: string): string => {
    writeFileSync(join(folder, name), text)
    return join(folder, name)
  }
  try {
    const file = fileWith('catalogue.csv', exportHeader())
    appendRows(file, catalogue, { currency, currencyDecimals })
    await client.createAccount(account)
    const trust = ca === undefined ? [] : ['--ca', fileWith('ca.pem', ca)]
    const command = [assetPath('dist/launcher/main.js'), 'seller', '--server', sellers.join(',')]
    const seller = (...words: string[]) =>
      promisify(execFile)(process.execPath, [...command, ...trust, ...words], {
        env: { ...processEnvironment(), XDG_STATE_HOME: folder },
        maxBuffer: Infinity,
        signal,
      })
    await seller('login', account.username, '--password-file', fileWith('secret', account.password))
    const startedAtMs = performance.now()
    await seller('import', file)
    return (performance.now() - startedAtMs) / 1_000
  } finally {
    client.close()
    rmSync(folder, { recursive: true })
  }
}

function appendRows(file: string, { items, descriptionLength }: Catalogue, market: Currency): void {
  const itemOf = (number: number): ExportedItem => {
    const { name, category, keywords, condition, price, quantity } = generatedItem(
      number,
      market.currency,
    )
    const details =
      descriptionLength > 0 ? { description: generatedDescription(number, descriptionLength) } : {}
    const own = { sku: `SKU-${number}`, price: price.amount, options: [], details }
    return { name, category, keywords, condition, quantity, ...own }
  }
  for (let first = 0; first < items; first += rowsAtOnce) {
    const length = Math.min(rowsAtOnce, items - first)
    const rows = Array.from({ length }, (_, n) => itemOf(first + n))
    appendFileSync(file, exportRows(rows, { ...market, categoryNames: {} }))
  }
}
