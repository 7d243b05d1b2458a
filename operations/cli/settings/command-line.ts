/** The commands and flags of `./agora settings`. */
import { type Command, InvalidArgumentError, Option } from 'commander'
import { addOfficeCommand, runConnected, collect } from '../flags.ts'
import type { CategoryChange } from './settings.ts'

const settings = () => import('./settings.ts')

function parseCategory(text: string): CategoryChange {
  const [, id, name] = /^\s*(\d\d?)\s*=(.*)$/s.exec(text) ?? []
  if (name !== undefined) return { id: Number(id), name: name.trim() }
  throw new InvalidArgumentError('Expected a number from 0 to 99 and a name, as in 8=Toys.')
}

export function addSettingsCommands(program: Command): void {
  const parent = program
    .command('settings')
    .description("show and change the marketplace's name, logo, colour, categories and legal pages")
  addOfficeCommand(parent, 'show', 'show all settings').action((flags) =>
    runConnected(flags, async (connection) => (await settings()).show(connection)),
  )
  addOfficeCommand(parent, 'set', 'change some settings; all servers follow within seconds')
    .option('--name <name>', "the name in pages and emails; '': the default")
    .option('--colour <colour>', "of buttons and links, as in '#0b6e4f'; '': the default")
    .option(
      '--category <number=name>',
      'name a category, as in 8=Toys; 8= takes the name away; may be repeated',
      collect(parseCategory),
    )
    .addOption(
      new Option('--usual-categories', 'go back to those of CATEGORY_NAMES').conflicts('category'),
    )
    .addOption(
      new Option('--approve-sellers <answer>', 'whether new sellers wait for approval').choices([
        'yes',
        'no',
      ]),
    )
    .addOption(
      new Option(
        '--require-setup <answer>',
        'whether sellers need shipping terms and legal details to sell',
      ).choices(['yes', 'no']),
    )
    .action((flags) =>
      runConnected(flags, async (connection) => (await settings()).set(connection, flags)),
    )
  addOfficeCommand(parent, 'logo [file]', 'set the logo: JPEG, PNG or WebP, of at most 128 KiB')
    .option('--remove', 'remove it instead')
    .action((file: string | undefined, flags) =>
      runConnected(flags, async (connection) => (await settings()).logo(connection, file, flags)),
    )
  addPageCommands(parent.command('pages').description('change the terms and other legal pages'))
}

function addPageCommands(parent: Command): void {
  addOfficeCommand(parent, 'set <slug> <file>', 'add or replace a page; - is standard input')
    .option('--title <title>', 'default: its present title, or else the slug')
    .addHelpText(
      'after',
      '\nThe slug, such as terms, is the last part of its address. The file is plain text, with' +
        '\nblank lines between paragraphs, "# headings" and "- lists".',
    )
    .action((slug: string, file: string, { title, ...flags }) =>
      runConnected(flags, async (connection) =>
        (await settings()).setPage(connection, { slug, file, title }),
      ),
    )
  addOfficeCommand(parent, 'show <slug>', 'print the text of a page').action(
    (slug: string, flags) =>
      runConnected(flags, async (connection) => (await settings()).showPage(connection, slug)),
  )
  addOfficeCommand(parent, 'remove <slug>', 'remove a page').action((slug: string, flags) =>
    runConnected(flags, async (connection) => (await settings()).removePage(connection, slug)),
  )
}
