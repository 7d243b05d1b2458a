/** The commands of `./agora settings`. */
import { stripBase64 } from '../../../common/metadata/strip.ts'
import { settingLimits } from '../../../common/office/settings.ts'
import { isPlainText } from '../../../common/unicode.ts'
import type { SettingsBody } from '../../../office/api/marketplace-bodies.ts'
import * as requests from '../../../office/api/requests.ts'
import * as settings from '../../../office/work/settings.ts'
import { readBytes, readTextOrInput } from '../../../platform/text-file.ts'
import { UsageError } from '../../../roles/cli/failures.ts'
import { describeFields, printResult } from '../../../roles/cli/output.ts'
import type { Connection } from '../connection.ts'

/** An empty name takes the present one away. */
export type CategoryChange = { readonly id: number; readonly name: string }

type SetFlags = {
  readonly name?: string
  readonly colour?: string
  readonly category?: readonly CategoryChange[]
  readonly usualCategories?: boolean
  readonly approveSellers?: 'yes' | 'no'
  readonly requireSetup?: 'yes' | 'no'
}

function printSettings(connection: Connection, body: SettingsBody): void {
  const { name, colour, logo, categories, sellersNeedApproval, sellersNeedSetup, pages } = body
  const text = describeFields({
    name,
    colour: colour ?? 'the default',
    logo: logo ?? 'none',
    categories: categories.map(({ id, name }) => `${id}=${name}`).join(', '),
    'approve sellers': sellersNeedApproval ? 'yes' : 'no',
    'require setup': sellersNeedSetup ? 'yes' : 'no',
    pages: pages.length === 0 ? 'none' : pages.map(({ slug, title }) => `${slug}: ${title}`),
  })
  printResult(connection, body, text)
}

export async function show(connection: Connection): Promise<void> {
  printSettings(connection, await settings.getSettings(connection.call()))
}

export async function set(connection: Connection, flags: SetFlags): Promise<void> {
  const { name, colour, category, usualCategories, approveSellers, requireSetup } = flags
  const changed = category && (await withChanges(connection, category))
  const request = {
    name,
    colour,
    categories: usualCategories ? [] : changed,
    sellersNeedApproval: approveSellers && approveSellers === 'yes',
    sellersNeedSetup: requireSetup && requireSetup === 'yes',
  }
  if (Object.values(request).every((value) => value === undefined)) {
    throw new UsageError(
      'Say what to change: --name, --colour, --category, --approve-sellers or --require-setup.',
    )
  }
  printSettings(connection, await settings.changeSettings(connection.call(), request))
}

/** The office sets all categories at once. */
async function withChanges(
  connection: Connection,
  changes: readonly CategoryChange[],
): Promise<CategoryChange[]> {
  const { categories } = await settings.getSettings(connection.call())
  const byId = new Map([...categories, ...changes].map((one) => [one.id, one]))
  return [...byId.values()].filter(({ name }) => name !== '').sort((a, b) => a.id - b.id)
}

/** In Base64, without its metadata. Throws RefusedFile, or the error of the file system. */
export function readLogo(path: string): string {
  return stripBase64(readBytes(path, settingLimits.logoBytes).toString('base64'))
}

export async function logo(
  connection: Connection,
  file: string | undefined,
  { remove = false }: { readonly remove?: boolean },
): Promise<void> {
  if (remove === (file !== undefined)) throw new UsageError('Give either a file or --remove.')
  const call = connection.call()
  const changing =
    file === undefined ? settings.removeLogo(call) : settings.setLogo(call, readLogo(file))
  printResult(connection, await changing, remove ? 'The logo is removed.' : 'The logo is set.')
}

/** `terms-of-sale` becomes `Terms of sale`. */
const titleOf = (slug: string): string =>
  slug.replaceAll('-', ' ').replace(/^./, (first) => first.toUpperCase())

/** The office says only that a page is not plain text, and nobody finds an invisible character. */
function refuseControls(text: string, file: string): void {
  const rule = requests.legalPage.shape.text
  // The rule lets tabs and other line ends pass. It refuses a page of nothing else, hence the dot.
  const isRefused = (line: string): boolean =>
    !isPlainText(line) && !rule.safeParse(`.${line}`).success
  const place = text.split('\n').findIndex(isRefused)
  if (place >= 0) throw new UsageError(`${file}, line ${place + 1} has a control character.`)
}

type PageFile = { readonly slug: string; readonly file: string; readonly title: string | undefined }

export async function setPage(
  connection: Connection,
  { slug, file, title: given }: PageFile,
): Promise<void> {
  const text = await readTextOrInput(file)
  refuseControls(text, file)
  const { pages } = await settings.getSettings(connection.call())
  const title = given ?? pages.find((page) => page.slug === slug)?.title ?? titleOf(slug)
  const changed = await settings.setLegalPage(connection.call(), slug, { title, text })
  printResult(connection, changed, `The page ${slug} is set.`)
}

export async function showPage(connection: Connection, slug: string): Promise<void> {
  const page = await settings.getLegalPage(connection.call(), slug)
  printResult(connection, page, page.text)
}

export async function removePage(connection: Connection, slug: string): Promise<void> {
  const changed = await settings.removeLegalPage(connection.call(), slug)
  printResult(connection, changed, `The page ${slug} is removed.`)
}
