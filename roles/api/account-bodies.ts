/** The bodies for an account's e-mail address, its data and its deletion. */
import { z } from 'zod'
import { type AccountBody, fromOne, type ListedSessionBody, time } from './bodies.ts'

export const email = z
  .object({
    address: z
      .string()
      .nullable()
      .meta({
        description: 'The confirmed address. Emails go there.',
        examples: ['ada@example.com'],
      }),
    pending: z
      .string()
      .nullable()
      .meta({
        description: 'It replaces `address` once the link that was sent to it is used.',
        examples: ['ada@example.org'],
      }),
    signedUpWith: z
      .string()
      .optional()
      .meta({
        description:
          'Only for an older account that has signed up with an address and never proven it. ' +
          'It is the login name until an address is confirmed.',
        examples: ['ada@example.org'],
      }),
    lacksPassword: z
      .literal(true)
      .optional()
      .meta({ description: 'The account has no password yet.' }),
    hasOtherOrders: z.literal(true).optional().meta({
      description:
        'Another buyer has given `address` too, and has orders. Accounts are never merged.',
    }),
  })
  .meta({ id: 'Email' })

export const emailCode = z
  .object({
    ticket: z.string().meta({
      description: 'The code works only with it.',
      examples: ['mfx3k2a1.q3Zk…'],
    }),
    expiresAt: time,
  })
  .meta({ id: 'EmailCode' })

export const formerEmails = z.array(z.string()).meta({
  description: 'Addresses that were replaced or removed, while they get notices of changes.',
})

export const deletion = z
  .object({
    openOrderIds: z.array(fromOne).meta({
      description: 'The deletion waits until these orders have ended. Of very many, only some.',
      examples: [[17]],
    }),
    hasPurchasesUnderWay: z.boolean().meta({
      description: 'It also waits for purchases that have not ended, and then for their orders.',
    }),
  })
  .meta({ id: 'Deletion' })

export type EmailBody = z.infer<typeof email>
export type EmailCodeBody = z.infer<typeof emailCode>
export type DeletionBody = z.infer<typeof deletion>

/** Each role adds lists of its own, such as `purchases` or `items`. */
export type AccountDataBody<Account = AccountBody> = {
  readonly exportedAt: string
  readonly account: Account
  readonly email: EmailBody
  readonly formerEmails: readonly string[]
  readonly sessions: readonly ListedSessionBody[]
  readonly [part: string]: unknown
}
