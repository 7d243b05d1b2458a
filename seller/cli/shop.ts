/** The commands that show and change the public page of a seller's shop. */
import { type Command, InvalidArgumentError } from 'commander'
import { PICTURE_SOURCE_MAX_BYTES } from '../../common/pictures.ts'
import { DISPATCH_DAYS_MAX } from '../../common/shops.ts'
import { readBytes } from '../../platform/text-file.ts'
import type { ShopBody } from '../../roles/api/shops.ts'
import { asTyped, type CliContext } from '../../roles/cli/context.ts'
import { UsageError } from '../../roles/cli/failures.ts'
import { describeFields, printResult, say } from '../../roles/cli/output.ts'
import { examples } from '../../roles/cli/program.ts'
import { shopFields } from '../../roles/cli/shop.ts'
import type { SellerClient, ShopChange } from '../api.ts'

type Context = CliContext<SellerClient>

export function addShopCommand(program: Command, context: () => Context): void {
  const shop = program
    .command('shop')
    .description('show or change the public page of your shop')
    .addHelpText(
      'after',
      examples(
        "shop set --name 'Old Town Bakery' --place Leeds --dispatch-days 2",
        "shop set --phone ''",
        'shop logo logo.png',
      ),
    )
  shop
    .command('show', { isDefault: true })
    .description('show it (the default)')
    .action(async () => {
      printShop(await context().client.shop(), context())
      await warnOfName(context())
    })
  shop
    .command('set')
    .description("change some of it; all of it is public, and '' removes a field")
    .option('--name <name>', 'the name of the shop')
    .option('--text <text>', 'about the shop')
    .option('--place <text>', 'a town, or an address')
    .option('--hours <text>', 'when it is open')
    .option('--email <address>', "for buyers' questions, and their replies to order emails")
    .option('--phone <number>', "for buyers' questions")
    .option('--dispatch-days <days>', 'business days until you ship an order', days)
    .option('--return-policy <text>', 'what you take back')
    .action((flags: ShopChange) => changeShop(flags, context()))
  shop
    .command('logo <file>')
    .description('set its logo; a large file is made small enough')
    .action(async (file: string) =>
      printShop(await context().client.setShopLogo(await readLogo(file)), context()),
    )
  shop
    .command('remove-logo')
    .description('remove its logo')
    .action(async () => printShop(await context().client.removeShopLogo(), context()))
}

function days(text: string): number | '' {
  if (text === '') return text
  if (/^\d+$/.test(text) && Number(text) <= DISPATCH_DAYS_MAX) return Number(text)
  throw new InvalidArgumentError(`Expected a whole number from 0 to ${DISPATCH_DAYS_MAX}.`)
}

async function changeShop(flags: ShopChange, context: Context): Promise<void> {
  if (Object.keys(flags).length === 0) {
    throw new UsageError(`Say what to change, as in: ${asTyped(context, 'shop set --name NAME')}`)
  }
  printShop(await context.client.changeShop(flags), context)
  if (flags.name !== undefined) await warnOfName(context)
}

/** It is only advice, so a server that cannot give it does not fail the command. */
async function warnOfName({ client, json }: Context): Promise<void> {
  const check = json ? undefined : await client.checkShopName().catch(() => undefined)
  if (!check?.marketplace && !check?.shop) return
  const whose = check.marketplace === null ? 'another shop' : 'the marketplace'
  const name = check.marketplace ?? check.shop?.name
  say(`This name looks like that of ${whose}, ${name}. The marketplace reviews such names.`)
}

async function readLogo(file: string): Promise<string> {
  // It brings code of the servers, which would slow down the start of every other command.
  const { NoPicture, shrinkLogo } = await import('../pictures/shrink.ts')
  try {
    return (await shrinkLogo(readBytes(file, PICTURE_SOURCE_MAX_BYTES))).toString('base64')
  } catch (error) {
    throw error instanceof NoPicture ? new UsageError(`${file} ${error.message}.`) : error
  }
}

function printShop(shop: ShopBody, context: Context): void {
  const fields = { name: shop.name, page: `/shops/${shop.sellerId}`, ...shopFields(shop) }
  const note = `All of this is public. To change it: ${asTyped(context, 'shop set --help')}`
  printResult(context, shop, `${describeFields(fields)}\n\n${note}`)
}
