/** The command that searches, and the table of what it finds. */
import { type Command, Option } from 'commander'
import { formatMoney } from '../../common/money.ts'
import { categoryFrom, categoryHelp } from '../../roles/cli/categories.ts'
import type { CliContext } from '../../roles/cli/context.ts'
import { amountFrom, itemColumns, sellerText } from '../../roles/cli/items.ts'
import { limitOption } from '../../roles/cli/lists.ts'
import { pagePrinter, type ShownColumn, say } from '../../roles/cli/output.ts'
import { examples, wholeNumber } from '../../roles/cli/program.ts'
import type { FoundItemBody } from '../api/bodies.ts'
import type { BuyerClient, SearchQuery } from '../api.ts'
import { type MaxStaleFlag, maxStaleOption, readCatalogue } from './max-stale.ts'

type Context = CliContext<BuyerClient>

type SearchFlags = Pick<SearchQuery, 'condition' | 'seller' | 'sort' | 'limit'> &
  MaxStaleFlag & {
    readonly category?: string
    readonly minPrice?: string
    readonly maxPrice?: string
    readonly groupVariants?: true
  }

// Not those of api/bodies.ts, whose schemas would slow down the start of every command.
const sorts: readonly NonNullable<SearchQuery['sort']>[] = [
  'best',
  'newest',
  'oldest',
  'priceAsc',
  'priceDesc',
]

/** What a column shows for a listing that stands for several variants. */
function listingCell(
  title: string,
  { offered, listing }: FoundItemBody,
  decimals: number | undefined,
): string | undefined {
  if (offered === undefined || listing === undefined || offered.variants < 2) return undefined
  const { variants, minPrice, maxPrice } = offered
  const cells: Readonly<Record<string, string>> = {
    name: `${listing.name}, ${variants} variants`,
    price: `${minPrice.amount < maxPrice.amount ? 'from ' : ''}${formatMoney(minPrice, decimals)}`,
    // Those of one variant would mislead.
    units: '',
  }
  return cells[title]
}

const offerColumns: readonly ShownColumn<FoundItemBody>[] = [
  ...itemColumns.map((column) => ({
    ...column,
    value: (item: FoundItemBody, decimals: number | undefined) =>
      listingCell(column.title, item, decimals) ?? column.value(item, decimals),
  })),
  {
    title: 'seller',
    value: sellerText,
    align: 'right',
    idOf: 'seller',
    idIn: ({ sellerId }) => String(sellerId),
  },
]

export const printOffers = pagePrinter(offerColumns)

export function addSearchCommand(program: Command, context: () => Context): void {
  program
    .command('search [keywords...]')
    .description('search the items for sale; without keywords, show the newest')
    .option('--category <category>', categoryHelp)
    .addOption(
      new Option('--condition <c>', 'only new or only used items').choices(['new', 'used']),
    )
    .option('--min-price <amount>', 'lowest price, for example 5')
    .option('--max-price <amount>', 'highest price, for example 50')
    .option('--seller <seller>', 'only the items of the seller with this number', wholeNumber(0))
    .addOption(new Option('--sort <order>', 'what comes first').choices(sorts))
    .option('--group-variants', 'show all variants of a listing as one line')
    .addOption(limitOption())
    .addOption(maxStaleOption())
    .addHelpText(
      'after',
      examples(
        'search red shoe',
        'search shoe --category clothing --max-price 100',
        'search --seller 7 --sort priceAsc --group-variants',
      ),
    )
    .action((keywords: string[], flags: SearchFlags) => search(keywords, flags, context()))
}

async function search(keywords: string[], flags: SearchFlags, context: Context): Promise<void> {
  const { category, condition, minPrice, maxPrice, seller, sort, groupVariants, limit } = flags
  const amount = async (text: string | undefined): Promise<number | undefined> =>
    text === undefined ? undefined : (await amountFrom(text, context)).amount
  const query: SearchQuery = {
    keywords,
    category: category === undefined ? undefined : await categoryFrom(category, context),
    condition,
    minPrice: await amount(minPrice),
    maxPrice: await amount(maxPrice),
    seller,
    sort,
    variants: groupVariants && 'grouped',
    limit,
  }
  const page = await readCatalogue(flags, (options) => context.client.search(query, options))
  printOffers(context, page, 'Nothing was found.')
  if (page.partial) say('Too many items have these words to look at all. Try fewer words.')
  if (page.incomplete) say('Some items cannot be reached at the moment, and are missing here.')
}
