/** The commands that set, add, remove and reorder the pictures of an item. */
import type { Command } from 'commander'
import { PICTURES_MAX } from '../../../common/listings.ts'
import { PICTURE_SOURCE_MAX_BYTES } from '../../../common/pictures.ts'
import { plural } from '../../../common/plural.ts'
import { readBytes } from '../../../platform/text-file.ts'
import { ApiProblem } from '../../../roles/api/api-problem.ts'
import type { ItemBody } from '../../../roles/api/bodies.ts'
import { UsageError } from '../../../roles/cli/failures.ts'
import { printResult, say } from '../../../roles/cli/output.ts'
import { examples, wholeNumber } from '../../../roles/cli/program.ts'
import type { Context } from './flags.ts'

type Picture = { readonly file: string; readonly base64: string }

const placeHelp = 'the number that "item" shows'

export function addPictureCommands(program: Command, context: () => Context): void {
  addUploads(program, context)
  addArranging(program, context)
}

function addUploads(program: Command, context: () => Context): void {
  program
    .command('picture <item> <file>')
    .description('give an item a picture, or replace its first one')
    .addHelpText('after', '\nA large file is made small enough. The file itself stays as it is.')
    .addHelpText('after', examples('picture 2-1 shoe.jpg'))
    .action(async (itemId: string, file: string) => {
      const { base64 } = await readPicture(file)
      const { item } = await context().client.setPicture(itemId, base64)
      printResult(context(), item, `Item ${item.id} (${item.name}) now has this picture.`)
    })
  program
    .command('add-picture <item> <file...>')
    .description(`add pictures after the others, up to ${PICTURES_MAX} in all`)
    .addHelpText('after', examples('add-picture 2-1 side.jpg sole.jpg'))
    .action(async (itemId: string, files: string[]) => {
      const { item } = await context().client.getItem(itemId)
      const pictures = await readPictures(files, item.pictures?.length)
      printCount(await addPictures(item, pictures, context()), context())
    })
}

function addArranging(program: Command, context: () => Context): void {
  const addNumber = (text: string, before: number[] = []) => [...before, wholeNumber(1)(text)]
  program
    .command('remove-picture <item>')
    .argument('<number...>', placeHelp, addNumber)
    .description('remove pictures')
    .addHelpText('after', examples('remove-picture 2-1 3'))
    .action(async (itemId: string, numbers: number[]) => {
      const without = (all: readonly string[]) => all.filter((_, at) => !numbers.includes(at + 1))
      printCount(await arrange(itemId, numbers, without, context()), context())
    })
  program
    .command('move-picture <item>')
    .argument('<from>', placeHelp, wholeNumber(1))
    .argument('<to>', 'its new number; lists show picture 1', wholeNumber(1))
    .description('change the order of the pictures')
    .addHelpText('after', examples('move-picture 2-1 3 1'))
    .action(async (itemId: string, from: number, to: number) => {
      const moved = (all: readonly string[]) =>
        all.toSpliced(from - 1, 1).toSpliced(to - 1, 0, ...all.slice(from - 1, from))
      const item = await arrange(itemId, [from, to], moved, context())
      const text = `Picture ${from} of item ${item.id} (${item.name}) is now picture ${to}.`
      printResult(context(), item, text)
    })
}

/** `numbers`: the pictures that it must have. VERSION_MISMATCH if it changes meanwhile. */
async function arrange(
  itemId: string,
  numbers: readonly number[],
  change: (pictures: readonly string[]) => readonly string[],
  { client }: Context,
): Promise<ItemBody> {
  const { item, etag } = await client.getItem(itemId)
  const { pictures = [] } = item
  const missing = numbers.find((number) => number > pictures.length)
  if (missing !== undefined) {
    throw new UsageError(`There is no picture ${missing}: item ${item.id} has ${countText(item)}.`)
  }
  return (await client.editItem(itemId, { pictures: change(pictures) }, { ifMatch: etag })).item
}

/** Reads all before any is sent. `present`: how many the item has. Throws UsageError. */
export async function readPictures(files: readonly string[], present = 0): Promise<Picture[]> {
  const total = present + files.length
  if (total > PICTURES_MAX) {
    throw new UsageError(`These would be ${total} pictures. An item can have ${PICTURES_MAX}.`)
  }
  const pictures: Picture[] = []
  for (const file of files) pictures.push(await readPicture(file))
  return pictures
}

async function readPicture(file: string): Promise<Picture> {
  // It brings code of the servers, which would slow down the start of every other command.
  const { NoPicture, shrinkPicture } = await import('../../pictures/shrink.ts')
  const bytes = await shrinkPicture(readBytes(file, PICTURE_SOURCE_MAX_BYTES)).catch(
    (error: unknown) => {
      throw error instanceof NoPicture ? new UsageError(`${file} ${error.message}.`) : error
    },
  )
  return { file, base64: bytes.toString('base64') }
}

/** Resolves with the item as it is afterwards. */
export async function addPictures(
  item: ItemBody,
  pictures: readonly Picture[],
  { client }: Context,
): Promise<ItemBody> {
  let latest = item
  for (const [at, { file, base64 }] of pictures.entries()) {
    const added = await client.addPicture(item.id, base64).catch((error: unknown) => {
      const done = at === 0 ? '' : ' The pictures before it were added.'
      if (error instanceof ApiProblem) say(`Stopped at ${file}.${done}`)
      throw error
    })
    latest = added.item
  }
  return latest
}

function printCount(item: ItemBody, context: Context): void {
  printResult(context, item, `Item ${item.id} (${item.name}) now has ${countText(item)}.`)
}

function countText({ pictures = [] }: ItemBody): string {
  return `${pictures.length} ${plural(pictures.length, 'picture')}`
}
