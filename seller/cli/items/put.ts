/** The commands that put items up: one, all variants of a listing, or further variants. */
import type { Command } from 'commander'
import { assert } from '../../../common/assert.ts'
import { codeDetails, type Details, detailsIn, ownDetails } from '../../../common/item-details.ts'
import { type Choice, type Option, optionsText } from '../../../common/listings.ts'
import { formatMoney } from '../../../common/money.ts'
import { oneLine } from '../../../platform/terminal/style.ts'
import { ApiProblem } from '../../../roles/api/api-problem.ts'
import type { ItemBody } from '../../../roles/api/bodies.ts'
import { categoryFrom, categoryHelp } from '../../../roles/cli/categories.ts'
import { asTyped } from '../../../roles/cli/context.ts'
import { UsageError } from '../../../roles/cli/failures.ts'
import { variantsTable } from '../../../roles/cli/item-page.ts'
import { amountFrom } from '../../../roles/cli/items.ts'
import { printResult, say } from '../../../roles/cli/output.ts'
import { examples, wholeNumber } from '../../../roles/cli/program.ts'
import type { BatchResult } from '../../api/bodies.ts'
import type { ItemRequest } from '../../api.ts'
import { awayText } from './drafts.ts'
import { hasNoOptions } from './edit.ts'
import {
  addDetailFlags,
  type Context,
  conditionFlag,
  type DetailFlags,
  detailsFrom,
  flagOf,
  keywordsHelp,
  namingKeywords,
  skuHelp,
} from './flags.ts'
import { choicesOver, combinations, newHandle, optionFlag, skusOf } from './options.ts'
import { addPictures, readPictures } from './pictures.ts'

type VariantFlags = DetailFlags & {
  readonly price?: string
  readonly quantity: number
  readonly condition?: ItemBody['condition']
  readonly sku?: string
  readonly option?: readonly Choice[]
  readonly draft?: boolean
}

type PutFlags = VariantFlags &
  Required<Pick<VariantFlags, 'price' | 'condition'>> & {
    readonly category: string
    readonly keyword: readonly string[]
    readonly picture?: readonly string[]
  }

const aboutVariants = `
With --option, each combination of values becomes an item of one listing. Each
has the price, the tax rate and the quantity, and an SKU such as SHIRT-M-BLUE.`

const draftHelp = 'keep it as a draft, which buyers cannot see'

const stateOf = ({ isDraft }: ItemBody): string => (isDraft ? 'a draft' : 'for sale')

const inheritedFrom = (item: Details): Details =>
  detailsIn(item, ({ isInherited }) => isInherited === true)

export function addPutCommand(program: Command, context: () => Context): void {
  const command = program
    .command('put <name>')
    .description('put an item up for sale, or all its variants')
    .requiredOption('--category <category>', categoryHelp)
    .requiredOption('--price <amount>', 'price per unit, for example 20 or 19.99')
    .option('--quantity <units>', 'number of units for sale', wholeNumber(0), 1)
    .addOption(conditionFlag().default('new'))
    .option('--keyword <word...>', keywordsHelp, [])
    .option('--sku <sku>', skuHelp)
    .option('--draft', draftHelp)
  addDetailFlags(command)
    .option('--picture <file...>', 'its pictures; large ones are made smaller')
    .addOption(optionFlag('as in Size=S,M,L; may be repeated'))
    .addHelpText('after', aboutVariants)
    .addHelpText(
      'after',
      examples(
        "put 'Trail Shoe' --category clothing --price 90 --quantity 5 --keyword shoe trail",
        "put 'Old Lamp' --category vintage --price 12 --condition used --picture lamp.jpg",
        'put Shirt --category clothing --price 39 --option Size=S,M,L --option Colour=Blue,Red',
      ),
    )
    .action((name: string, flags: PutFlags) => put(name, flags, context()))
}

export function addVariantCommand(program: Command, context: () => Context): void {
  const command = program
    .command('add-variant <item>')
    .description('put up an item like this one, with other options')
    .addOption(optionFlag('as in Size=XL,XXL; may be repeated').makeOptionMandatory())
    .option('--price <amount>', 'price per unit (default: that of the item)')
    .option('--quantity <units>', 'number of units for sale', wholeNumber(0), 1)
    .addOption(conditionFlag())
    .option('--sku <sku>', skuHelp)
    .option('--draft', `${draftHelp} (default: if the item is one)`)
  addDetailFlags(command, ownDetails)
    .addHelpText(
      'after',
      examples(
        'add-variant 2-1 --option Size=XL --price 42 --quantity 3',
        'add-variant 2-1 --option Colour=Green --option Size=S,M,L',
      ),
    )
    .action((itemId: string, flags: VariantFlags) => addVariants(itemId, flags, context()))
}

async function put(name: string, flags: PutFlags, context: Context): Promise<void> {
  const variants = combinations(flags.option ?? [])
  const common = {
    name,
    price: await amountFrom(flags.price, context),
    category: await categoryFrom(flags.category, context),
    keywords: flags.keyword,
    condition: flags.condition,
    quantity: flags.quantity,
    ...(await detailsFrom(flags, context)),
    ...(flags.draft && { isDraft: true }),
    ...(flags.option && { handle: newHandle(name) }),
  }
  const pictures = await readPictures(flags.picture ?? [])
  const { first, ids } = await putAll(requestsFor(variants, common, flags.sku), context)
  const item = await addPictures(first, pictures, context).catch((error: unknown) => {
    const next = asTyped(context, `add-picture ${first.id} FILE`)
    say(`Item ${first.id} is ${stateOf(first)}, but not with all pictures. To add one: ${next}`)
    throw error
  })
  await printNew(item, ids, context)
}

async function addVariants(itemId: string, flags: VariantFlags, context: Context): Promise<void> {
  const { item: model } = await context.client.getItem(itemId)
  const { listing, handle, options = [] } = model
  if (listing === undefined || options.length === 0) throw hasNoOptions(model, context)
  const common = {
    name: listing.name,
    price: flags.price === undefined ? model.price : await amountFrom(flags.price, context),
    category: model.category,
    keywords: [],
    condition: flags.condition ?? model.condition,
    quantity: flags.quantity,
    ...inheritedFrom(model),
    ...(await detailsFrom(flags, context)),
    ...((flags.draft || model.isDraft) && { isDraft: true }),
    handle,
  }
  const variants = combinations(choicesOver(options, flags.option ?? []))
  const { first, ids } = await putAll(requestsFor(variants, common, flags.sku), context)
  await printNew(first, ids, context)
}

/** Only the first has what a listing shares. The others take it when they join. */
function requestsFor(
  variants: readonly (readonly Option[])[],
  common: ItemRequest,
  sku: string | undefined,
): ItemRequest[] {
  if (variants.length > 1) refuseOwnDetails(common)
  const { name, category, condition, price, quantity, handle, isDraft } = common
  const joining = { name, category, keywords: [], condition, price, quantity, handle, isDraft }
  const skus = sku ? skusOf(sku, variants) : []
  return variants.map((options, at) => ({
    ...(at === 0 ? common : { ...joining, ...inheritedFrom(common) }),
    sku: skus[at],
    ...(options.length > 0 && { options }),
  }))
}

function refuseOwnDetails(details: Details): void {
  const own = codeDetails.find((name) => details[name])
  if (own === undefined) return
  const how = `edit ITEM ${flagOf(own)} TEXT`
  throw new UsageError(`Each variant has its own ${own}. Give it afterwards with: ${how}`)
}

/** All or none, so that the seller can correct the command and repeat it. */
async function putAll([request, ...others]: readonly ItemRequest[], context: Context) {
  assert(request !== undefined, 'there is at least one variant')
  const { client } = context
  const { item: first } = await client.createItem(request).catch(namingKeywords(request.keywords))
  context.seen.add('item', first.id)
  if (others.length === 0) return { first, ids: [first.id] }
  const results = await client.createItems(others).catch((error: unknown) => {
    const look = asTyped(context, `item ${first.id}`)
    say(
      `Item ${first.id} is ${stateOf(first)}, but its other variants may be missing. See: ${look}`,
    )
    throw error
  })
  const ids = [first.id, ...results.flatMap((one) => (one.status === 'created' ? one.id : []))]
  const [refusal] = results.flatMap((one, at) => refusalOf(one, others[at]?.options ?? []) ?? [])
  if (refusal === undefined) return { first, ids }
  await client.removeItems(ids)
  throw refusal
}

function refusalOf(result: BatchResult, options: readonly Option[]): ApiProblem | undefined {
  const detail = (why: string): string =>
    oneLine(`Nothing was put up, because of ${optionsText(options)}: ${why}.`)
  if (result.status === 'invalid') {
    const { errors } = result
    const why = errors.map(({ path, message }) => `${path} ${message}`).join('; ')
    return new ApiProblem(400, { code: 'INVALID_ARGUMENT', detail: detail(why), errors })
  }
  if (result.status === 'created') return undefined
  const why = `item ${result.id} has its SKU or its options already`
  return new ApiProblem(409, { code: 'ID_TAKEN', detail: detail(why) })
}

/** As JSON, several variants are the first of them, with all of its listing in `variants`. */
async function printNew(first: ItemBody, ids: readonly string[], context: Context): Promise<void> {
  const remark = remarkOn(first, ids, context)
  if (ids.length === 1) {
    const price = formatMoney(first.price, context.currencyDecimals)
    const units = `${first.quantity} ${first.isDraft ? 'in a draft' : 'for sale'} at ${price}`
    return printResult(context, first, `Item ${first.id} (${first.name}): ${units}.${remark}`)
  }
  const { item } = await context.client.getItem(first.id)
  for (const id of ids.toReversed()) context.seen.add('item', id)
  const added = item.variants?.filter(({ id }) => ids.includes(id)) ?? []
  const title = `Put up ${ids.length} variants of ${item.listing?.name}.`
  printResult(context, item, `${title}\n${variantsTable(added, context)}${remark}`)
}

function remarkOn(first: ItemBody, ids: readonly string[], context: Context): string {
  if (first.isDraft) return `\nTo put it on sale: ${asTyped(context, `publish ${ids.join(' ')}`)}`
  return first.onHoliday ? `\n! ${awayText(context)}` : ''
}
