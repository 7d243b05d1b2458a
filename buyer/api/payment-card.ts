/**
 * The card in a request. It is validated before anything is reserved, and never stored or logged.
 */
import { z } from 'zod'
import {
  cardExpiresAtMs,
  EXPIRATION_ERROR,
  isCardNumber,
  typedDigits,
  typedExpiration,
} from '../../common/card.ts'
import { text } from '../../roles/api/fields.ts'

/** Cards are printed with blanks between the digits. */
const number = z
  .string({ error: 'must be a string of digits' })
  .overwrite((text) => typedDigits(text).replace(/[\p{Pd}−.]/gu, ''))
  .refine((text) => /^\d{12,19}$/.test(text), { error: 'must be 12 to 19 digits', abort: true })
  .refine(isCardNumber, { error: 'is not a card number: a digit is wrong' })
  .meta({
    description: '12 to 19 digits. Blanks and hyphens between them are ignored.',
    examples: ['4242 4242 4242 4242'],
  })

export const paymentCard = z.strictObject({
  name: text(1, 64).meta({ examples: ['Ada Lovelace'] }),
  number,
  expiration: z
    .string({ error: EXPIRATION_ERROR })
    .overwrite((text) => typedExpiration(text) ?? text)
    .refine((text) => cardExpiresAtMs(text) !== undefined, { error: EXPIRATION_ERROR, abort: true })
    .refine((text) => (cardExpiresAtMs(text) ?? 0) > Date.now(), { error: 'is in the past' })
    .meta({
      description: 'MM/YY. `1/39`, `12/2039`, `1239` and `2039-12` are understood, too.',
      examples: ['12/39'],
    }),
  securityCode: z
    .string({ error: 'must be a string of digits' })
    .overwrite(typedDigits)
    .refine((text) => /^\d{3,4}$/.test(text), { error: 'must be 3 or 4 digits' })
    .meta({ description: '3 or 4 digits.', examples: ['123'] }),
})
