/** The marketplace's terms, and its other legal pages. */
import { z } from 'zod'
import { settingLimits, slugPattern } from '../../common/office/settings.ts'
import { isPlainText, nfc } from '../../common/unicode.ts'
import { readTextOrInput } from '../../platform/text-file.ts'
import * as field from '../../roles/api/fields.ts'
import { formText } from '../../roles/api/order-fields.ts'
import { UsageError } from '../../roles/cli/failures.ts'
import * as body from '../api/marketplace-bodies.ts'
import { operationsOf } from './define.ts'
import { changeLogged, getSettings } from './settings.ts'

const define = operationsOf('Settings')

const legalPageKey = z.strictObject({
  slug: z.string(field.notText).regex(slugPattern, {
    error: 'must be up to 32 small letters, digits and dashes, such as terms',
  }),
})

export const getLegalPage = define({
  route: 'GET /v1/settings/pages/{slug}',
  summary: 'Show a page',
  params: legalPageKey,
  answer: body.legalPage,
  problems: ['PAGE_NOT_FOUND'],
  async run(call, { slug }) {
    const request = { context: {}, slug }
    return await call.office.customers.getLegalPage(request, call.withDeadline())
  },
  command: {
    name: 'show',
    description: 'print the text of a page',
    arguments: { slug: '' },
    print: ({ text }) => text,
  },
})

/** As files and word processors have it: with any line ends, tabs, and a byte order mark. */
const tidyPage = (text: string): string =>
  nfc(text.replace(/\r\n?|[\f\v\u0085\u2028\u2029]/g, '\n').replaceAll('\t', ' '))
    .split('\n')
    .map((line) => line.trimEnd())
    .join('\n')
    .trim()

const legalPage = z.strictObject({
  title: formText([1, settingLimits.pageTitle], 'Terms of sale'),
  text: z
    .string(field.notText)
    .overwrite(tidyPage)
    .min(1, { error: 'must not be empty' })
    .refine((text) => text.split('\n').every(isPlainText), { error: 'must be plain text' })
    .refine((text) => new TextEncoder().encode(text).length <= settingLimits.pageBytes, {
      error: `must be at most ${settingLimits.pageBytes / 1024} KiB`,
    })
    .meta({ description: 'Blank lines between paragraphs, `# headings` and `- lists`.' }),
})

/** `terms-of-sale` becomes `Terms of sale`. */
const titleOf = (slug: string): string =>
  slug.replaceAll('-', ' ').replace(/^./, (first) => first.toUpperCase())

export const setLegalPage = define({
  route: 'PUT /v1/settings/pages/{slug}',
  summary: 'Add or replace a legal page, such as the terms',
  params: legalPageKey,
  body: legalPage,
  answer: body.settings,
  problems: ['QUANTITY_LIMIT'],
  harmless: true,
  async run(call, page) {
    const entry = { action: 'set page', subject: `page ${page.slug}`, note: page.title }
    return await changeLogged(call, entry, (context) =>
      call.office.customers.setLegalPage({ context, page }, call.withDeadline()),
    )
  },
  command: {
    name: 'set',
    description: 'add or replace a page; - is standard input',
    afterHelp:
      '\nThe slug, such as terms, is the last part of its address. The file is plain text, with' +
      '\nblank lines between paragraphs, "# headings" and "- lists".',
    arguments: { slug: '', file: '' },
    flags: {
      title: {
        as: '--title <title>',
        help: 'default: its present title, or else the slug',
        required: false,
      },
    },
    async input({ slug, file, title }: PageFile, connection) {
      const text = await readTextOrInput(file)
      refuseControls(text, file)
      const { pages } = await getSettings.perform(connection.call())
      return {
        text,
        title: title ?? pages.find((page) => page.slug === slug)?.title ?? titleOf(slug),
      }
    },
    print: (_settings, _connection, { slug }) => `The page ${slug} is set.`,
  },
})

export const removeLegalPage = define({
  route: 'DELETE /v1/settings/pages/{slug}',
  summary: 'Remove a legal page',
  params: legalPageKey,
  answer: body.settings,
  problems: ['PAGE_NOT_FOUND'],
  harmless: true,
  async run(call, { slug }) {
    return await changeLogged(call, { action: 'remove page', subject: `page ${slug}` }, (context) =>
      call.office.customers.removeLegalPage({ context, slug }, call.withDeadline()),
    )
  },
  command: {
    name: 'remove',
    description: 'remove a page',
    arguments: { slug: '' },
    print: (_settings, _connection, { slug }) => `The page ${slug} is removed.`,
  },
})

type PageFile = { readonly slug: string; readonly file: string; readonly title: string | undefined }

/** The office says only that a page is not plain text, and nobody finds an invisible character. */
function refuseControls(text: string, file: string): void {
  const rule = legalPage.shape.text
  // The rule lets tabs and other line ends pass. It refuses a page of nothing else, hence the dot.
  const isRefused = (line: string): boolean =>
    !isPlainText(line) && !rule.safeParse(`.${line}`).success
  const place = text.split('\n').findIndex(isRefused)
  if (place >= 0) throw new UsageError(`${file}, line ${place + 1} has a control character.`)
}
