/** What the operator has set about the marketplace: its name, its looks and its legal pages. */
import { z } from 'zod'
import { colourPattern, slugPattern } from '../../common/office/settings.ts'
import { paymentModes } from '../../common/payment-state.ts'

const pageFields = {
  slug: z
    .string()
    .regex(slugPattern)
    .meta({ description: 'The last part of its path.', examples: ['terms'] }),
  title: z.string().meta({ examples: ['Terms of sale'] }),
}

export const marketplace = z
  .object({
    name: z.string().meta({ examples: ['Agora'] }),
    colour: z
      .string()
      .regex(colourPattern)
      .optional()
      .meta({ description: 'Only if the operator has chosen one.', examples: ['#0b6e4f'] }),
    logo: z
      .string()
      .optional()
      .meta({
        description: 'If it has one: a path at any server. It needs no session, and never changes.',
        examples: [`/logos/${'5f2b9c0de1a47386'.repeat(4)}`],
      }),
    pages: z.array(z.object(pageFields)).meta({ description: 'Its terms and other legal pages.' }),
    paymentMode: z.enum(paymentModes).optional().meta({
      description:
        '`closed`: nobody can buy. `test`: orders are not real, which you should tell people. A demo has none.',
    }),
  })
  .meta({ id: 'Marketplace' })

export const legalPage = z
  .object({
    ...pageFields,
    text: z.string().meta({
      description: 'Plain text with line breaks. It is not HTML.',
      examples: ['You can return what you have bought within 30 days.'],
    }),
  })
  .meta({ id: 'LegalPage' })

export const outages = z
  .object({
    groups: z.array(z.string()).meta({
      description: 'Empty while all work, and during an election.',
      examples: [['customers', 'products', 'products2']],
    }),
  })
  .meta({ id: 'Outages' })

export type MarketplaceBody = z.infer<typeof marketplace>
export type LegalPageBody = z.infer<typeof legalPage>
