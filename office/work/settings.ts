/** The marketplace's name, colour, categories, and what it asks of sellers. */
import { InvalidArgumentError } from 'commander'
import { z } from 'zod'
import { AppError } from '../../common/errors.ts'
import { colourPattern, settingLimits } from '../../common/office/settings.ts'
import { foldCase } from '../../common/unicode.ts'
import type { Settings__Output } from '../../db-customers/api.ts'
import * as field from '../../roles/api/fields.ts'
import { formText } from '../../roles/api/order-fields.ts'
import { UsageError } from '../../roles/cli/failures.ts'
import { describeFields, printResult } from '../../roles/cli/output.ts'
import type { WriteContext } from '../../roles/server/groups.ts'
import { frontPageOf, logoPath } from '../../roles/server/settings.ts'
import { given } from '../../roles/server/wire.ts'
import * as body from '../api/marketplace-bodies.ts'
import * as requests from '../api/requests.ts'
import type { Connection } from '../cli/connection.ts'
import { type Entry, finishing, withAuditLog } from './audit-log.ts'
import { operationsOf } from './define.ts'
import type { OfficeCall } from './office.ts'
import { tellSetupRule } from './setup-rule.ts'

const define = operationsOf('Settings')

function settingsBody({ office }: OfficeCall, settings: Settings__Output): body.SettingsBody {
  const { name, colour, logoHash, categories, sellersNeedApproval, pages } = settings
  const configured = Object.entries(office.config.categoryNames).map(([id, name]) => {
    return { id: Number(id), name }
  })
  return {
    name: name || office.config.shopName,
    colour: colour || null,
    logo: logoHash ? logoPath(logoHash) : null,
    categories: categories.length > 0 ? categories : configured,
    sellersNeedApproval,
    sellersNeedSetup: settings.sellersNeedSetup ?? false,
    front: frontPageOf(settings.frontPage),
    pages: pages.map(({ slug, title }) => ({ slug, title })),
  }
}

export const getSettings = define({
  route: 'GET /v1/settings',
  summary: 'Show them',
  answer: body.settings,
  async run(call) {
    return settingsBody(
      call,
      await call.office.customers.getSettings({ context: {} }, call.withDeadline()),
    )
  },
  command: {
    name: 'show',
    description: 'show all settings',
    print: printSettings,
  },
})

export async function changeLogged(
  call: OfficeCall,
  entry: Entry,
  write: (context: WriteContext) => Promise<Settings__Output>,
): Promise<body.SettingsBody> {
  return settingsBody(
    call,
    await withAuditLog(call, entry, ({ context }) => write(context('change'))),
  )
}

/** The audit log takes a note of 1,000 characters. */
const LISTED_LENGTH_MAX = 800

function listed(categories: body.SettingsBody['categories']): string {
  const text = [...categories.map(({ id, name }) => `${id}=${name}`).join(', ')]
  return text.slice(0, LISTED_LENGTH_MAX).join('') + (text.length > LISTED_LENGTH_MAX ? '…' : '')
}

export const changeSettings = define({
  route: 'PATCH /v1/settings',
  summary: 'Change those that are given. All servers follow within seconds',
  body: z.strictObject({
    name: formText([0, settingLimits.name], 'Riverside Market')
      .optional()
      .meta({ description: 'Empty: the default.' }),
    colour: z
      .string(field.notText)
      .overwrite((text) => text.trim().toLowerCase())
      .refine((text) => text === '' || colourPattern.test(text), {
        error: 'must be a colour such as #0b6e4f',
      })
      .optional()
      .meta({ description: 'Empty: the default.', examples: ['#0b6e4f'] }),
    categories: z
      .array(
        z.strictObject({
          id: field.category,
          name: formText([1, settingLimits.categoryName], 'Books'),
        }),
        { error: 'must be a list' },
      )
      .refine((all) => new Set(all.map(({ id }) => id)).size === all.length, {
        error: 'must not name a number twice',
      })
      .refine((all) => new Set(all.map(({ name }) => foldCase(name))).size === all.length, {
        error: 'must not have a name twice',
      })
      .optional()
      .meta({ description: 'All of them. Empty: those of CATEGORY_NAMES.' }),
    sellersNeedApproval: requests.flag.optional(),
    sellersNeedSetup: requests.flag.optional().meta({
      description:
        'Keeps the items of all sellers off sale who lack shipping terms or legal details.',
    }),
  }),
  answer: body.settings,
  async run(call, wanted) {
    const { name, colour, categories, sellersNeedApproval, sellersNeedSetup } = wanted
    const changes = [
      name !== undefined && `name: ${name || 'the default'}`,
      colour !== undefined && `colour: ${colour || 'the default'}`,
      categories !== undefined && `categories: ${listed(categories) || 'the default'}`,
      sellersNeedApproval !== undefined &&
        `sellers need approval: ${sellersNeedApproval ? 'yes' : 'no'}`,
      sellersNeedSetup !== undefined && `sellers need setup: ${sellersNeedSetup ? 'yes' : 'no'}`,
    ].filter(Boolean)
    if (changes.length === 0) {
      throw new AppError('INVALID_ARGUMENT', { message: 'Name at least one setting to change' })
    }
    const names = categories && { names: categories }
    const fields = given({ name, colour, sellersNeedApproval, categories: names })
    const entry = { action: 'change settings', subject: 'settings', note: changes.join('; ') }
    const { customers } = call.office
    const changed = await withAuditLog(call, entry, async ({ context }) => {
      const changeOthers = () =>
        customers.changeSettings({ ...fields, context: context('change') }, call.withDeadline())
      if (sellersNeedSetup === undefined) return await changeOthers()
      const requiring = { context: context('setup'), isRequired: sellersNeedSetup }
      await customers.requireSetup(requiring, call.withDeadline())
      const settings = await finishing('Only the setting about setup is saved.', changeOthers)
      await finishing(setupLeft, () => tellSetupRule(call))
      return settings
    })
    return settingsBody(call, changed)
  },
  command: {
    name: 'set',
    description: 'change some settings; all servers follow within seconds',
    flags: {
      name: { as: '--name <name>', help: "the name in pages and emails; '': the default" },
      colour: {
        as: '--colour <colour>',
        help: "of buttons and links, as in '#0b6e4f'; '': the default",
      },
      category: {
        as: '--category <number=name>',
        help: 'name a category, as in 8=Toys; 8= takes the name away; may be repeated',
        parse: parseCategory,
        repeats: true,
      },
      usualCategories: { help: 'go back to those of CATEGORY_NAMES', conflicts: 'category' },
      approveSellers: {
        as: '--approve-sellers <answer>',
        help: 'whether new sellers wait for approval',
        choices: ['yes', 'no'],
      },
      requireSetup: {
        as: '--require-setup <answer>',
        help: 'whether sellers need shipping terms and legal details to sell',
        choices: ['yes', 'no'],
      },
    },
    async input(flags: SetFlags, connection) {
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
      return request
    },
    print: printSettings,
  },
})

const setupLeft =
  'The settings are saved, but the one about setup may not hold for all sellers yet. ' +
  'An office finishes this as soon as it can, and so does a repeat.'

/** An empty name takes the present one away. */
type CategoryChange = { readonly id: number; readonly name: string }

type SetFlags = {
  readonly name?: string
  readonly colour?: string
  readonly category?: readonly CategoryChange[]
  readonly usualCategories?: boolean
  readonly approveSellers?: 'yes' | 'no'
  readonly requireSetup?: 'yes' | 'no'
}

function printSettings(body: body.SettingsBody, connection: Connection): void {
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

/** The office sets all categories at once. */
async function withChanges(
  connection: Connection,
  changes: readonly CategoryChange[],
): Promise<CategoryChange[]> {
  const { categories } = await getSettings.perform(connection.call())
  const byId = new Map([...categories, ...changes].map((one) => [one.id, one]))
  return [...byId.values()].filter(({ name }) => name !== '').sort((a, b) => a.id - b.id)
}

function parseCategory(text: string): CategoryChange {
  const [, id, name] = /^\s*(\d\d?)\s*=(.*)$/s.exec(text) ?? []
  if (name !== undefined) return { id: Number(id), name: name.trim() }
  throw new InvalidArgumentError('Expected a number from 0 to 99 and a name, as in 8=Toys.')
}
