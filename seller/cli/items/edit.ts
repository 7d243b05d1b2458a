/** `./agora seller edit`: changes any fields of an item with one request. */
import { type Command, Option } from 'commander'
import { type DetailName, detailNames, sharedDetails } from '../../../common/item-details.ts'
import type { Choice } from '../../../common/listings.ts'
import type { ItemBody } from '../../../roles/api/bodies.ts'
import { categoryFrom, categoryHelp } from '../../../roles/cli/categories.ts'
import { asTyped } from '../../../roles/cli/context.ts'
import { UsageError } from '../../../roles/cli/failures.ts'
import { amountFrom } from '../../../roles/cli/items.ts'
import { printResult } from '../../../roles/cli/output.ts'
import { examples } from '../../../roles/cli/program.ts'
import type { ItemEdit } from '../../api.ts'
import {
  addDetailFlags,
  type Context,
  conditionFlag,
  type DetailFlags,
  detailsFrom,
  keywordsHelp,
  namingKeywords,
  skuHelp,
} from './flags.ts'
import { choicesOver, combinations, newHandle, optionFlag } from './options.ts'

type Clearable = 'keywords' | 'sku' | DetailName | 'pictures' | 'options'

type EditFlags = DetailFlags & {
  readonly name?: string
  readonly category?: string
  readonly price?: string
  readonly condition?: ItemBody['condition']
  readonly keyword?: readonly string[]
  readonly sku?: string
  readonly option?: readonly Choice[]
  readonly variantOf?: string
  readonly clear?: readonly Clearable[]
}

const clearable: readonly Clearable[] = ['keywords', 'sku', ...detailNames, 'pictures', 'options']
const leavingTheListing = { handle: '', options: [] } as const

const sharedFields: readonly string[] = [
  'name',
  'category',
  'keywords',
  'pictures',
  ...sharedDetails,
]

const aboutEdits = `
The id stays. All variants of a listing have the same
${sharedFields.join(', ')}.
Without options, an item leaves its listing. Buyers who have the item in their
cart must accept a new name or condition.`

export function addEditCommand(program: Command, context: () => Context): void {
  const command = program
    .command('edit <item>')
    .description('change the name or other fields of an item')
    .option('--name <name>', 'its new name; for a variant, without the options')
    .option('--category <category>', categoryHelp)
    .option('--price <amount>', 'price per unit, for example 20 or 19.99')
    .addOption(conditionFlag())
    .option('--keyword <word...>', `${keywordsHelp}, instead of those it has`)
    .option('--sku <sku>', skuHelp)
  addDetailFlags(command)
    .addOption(optionFlag('as in Size=M; Size= takes it away; may be repeated'))
    .option('--variant-of <item>', 'join the listing of that item')
    .addOption(new Option('--clear <field...>', 'leave these empty').choices(clearable))
    .addHelpText('after', aboutEdits)
    .addHelpText(
      'after',
      examples(
        "edit 2-1 --name 'Trail Shoe' --category clothing",
        'edit 2-1 --description-file shoe.txt --clear sku',
        'edit 2-5 --variant-of 2-1 --option Size=44',
      ),
    )
    .action((itemId: string, flags: EditFlags) => edit(itemId, flags, context()))
}

async function edit(itemId: string, flags: EditFlags, context: Context): Promise<void> {
  const { place, ifMatch } = await placeFrom(itemId, flags, context)
  const changes = withCleared({ ...(await fieldsFrom(flags, context)), ...place }, flags.clear)
  const fields = Object.keys(changes).filter((field) => field !== 'handle')
  if (fields.length === 0) {
    const help = asTyped(context, 'help edit')
    throw new UsageError(`Say what to change, for example with --name. All flags: ${help}`)
  }
  const { item } = await context.client
    .editItem(itemId, changes, { ifMatch })
    .catch(namingKeywords(flags.keyword))
  const shared = item.listing ? fields.filter((field) => sharedFields.includes(field)) : []
  const lines = [
    `Item ${item.id} (${item.name}) is changed: ${fields.join(', ')}.`,
    ...(shared.length > 0 ? [`Changed for all its variants: ${shared.join(', ')}.`] : []),
  ]
  printResult(context, item, lines.join('\n'))
}

async function fieldsFrom(flags: EditFlags, context: Context): Promise<ItemEdit> {
  const { name, category, price, condition, keyword, sku } = flags
  return {
    ...(name !== undefined && { name }),
    ...(category !== undefined && { category: await categoryFrom(category, context) }),
    ...(price !== undefined && { price: await amountFrom(price, context) }),
    ...(condition !== undefined && { condition }),
    ...(keyword !== undefined && { keywords: keyword }),
    ...(sku !== undefined && { sku }),
    ...(await detailsFrom(flags, context)),
  }
}

/** Its listing and its options. They depend on those that it has now, hence `ifMatch`. */
async function placeFrom(
  itemId: string,
  { option, variantOf }: EditFlags,
  context: Context,
): Promise<{ readonly place?: ItemEdit; readonly ifMatch?: string }> {
  if (option === undefined && variantOf === undefined) return {}
  const { item, etag: ifMatch } = await context.client.getItem(itemId)
  const [options = [], ...others] = combinations(choicesOver(item.options ?? [], option ?? []))
  if (others.length > 0) {
    const next = asTyped(context, 'help add-variant')
    throw new UsageError(`An item has one value of each option. For further variants: ${next}`)
  }
  if (variantOf !== undefined) {
    return { place: { handle: await handleOf(variantOf, context), options }, ifMatch }
  }
  if (options.length === 0) return { place: leavingTheListing, ifMatch }
  return { place: { handle: item.handle ?? newHandle(item.name), options }, ifMatch }
}

async function handleOf(itemId: string, context: Context): Promise<string> {
  const { item } = await context.client.getItem(itemId)
  if (item.handle === undefined || !item.options?.length) throw hasNoOptions(item, context)
  return item.handle
}

export function hasNoOptions({ id }: ItemBody, context: Context): UsageError {
  const next = asTyped(context, `edit ${id} --option Size=M`)
  return new UsageError(`Item ${id} has no options. First give it its own, as in: ${next}`)
}

function withCleared(given: ItemEdit, fields: readonly Clearable[] = []): ItemEdit {
  const both = fields.find((field) => field in given)
  if (both !== undefined) throw new UsageError(`Either change the ${both}, or use --clear ${both}.`)
  return Object.assign({}, given, ...fields.map(emptied))
}

function emptied(field: Clearable): ItemEdit {
  if (field === 'options') return leavingTheListing
  return { [field]: field === 'keywords' || field === 'pictures' ? [] : '' }
}
