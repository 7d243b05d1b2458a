/** The bodies for an account's e-mail address, its data and its deletion. */
import { z } from 'zod'
import { type AccountBody, fromOne, type ListedSessionBody } from './bodies.ts'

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
          "A buyer's login name until an address is confirmed. While it is `pending`, it also " +
          'gets emails about orders, without personal details, and resets the password.',
        examples: ['ada@example.org'],
      }),
  })
  .meta({ id: 'Email' })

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
