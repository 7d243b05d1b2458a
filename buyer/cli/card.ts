/** Reads the card for a purchase. */
import type { ZodType } from 'zod'
import type { Card } from '../../common/card.ts'
import { shallowJsonIn } from '../../common/json.ts'
import { readSecret, validateWith } from '../../platform/terminal/secrets.ts'
import { readTextOrInput } from '../../platform/text-file.ts'
import { UsageError } from '../../roles/cli/failures.ts'
import { questionContext } from '../../platform/terminal/questions.ts'

const cardFields = ['name', 'number', 'expiration', 'securityCode'] as const

/**
 * Reads a card from a file or from standard input (`-`), or asks for it on a terminal. Throws
 * UsageError when there is none. The server validates it, and understands fields as people write
 * them.
 */
export async function readCard(file: string | undefined): Promise<Card> {
  if (file !== undefined) return parseCard(await readTextOrInput(file))
  const source = { file: undefined, flag: '--card-file FILE' }
  if (process.stdin.isTTY !== true) {
    throw new UsageError('A card is needed: --card-file FILE (- is standard input).')
  }
  const { input } = await import('@inquirer/prompts')
  const { name, number, expiration, securityCode } = (await import('../api/payment-card.ts'))
    .paymentCard.shape
  const ask = (message: string, rule: ZodType): Promise<string> =>
    input({ message, validate: validateWith(rule) }, questionContext())
  return {
    name: await ask('Name on the card', name),
    number: await readSecret('Card number', { ...source, rule: number }),
    expiration: await ask('Expiration (MM/YY)', expiration),
    securityCode: await readSecret('Security code', { ...source, rule: securityCode }),
  }
}

function parseCard(text: string): Card {
  const card = shallowJsonIn(text)
  // The error must not repeat the text, which may contain a card number.
  if (card === undefined) throw new UsageError('The card is not JSON.')
  const given = (card ?? {}) as Partial<Record<(typeof cardFields)[number], unknown>>
  const missing = cardFields.filter((field) => typeof given[field] !== 'string')
  if (missing.length > 0)
    throw new UsageError(`The card needs these fields, as strings: ${missing.join(', ')}.`)
  const { name, number, expiration, securityCode } = given as Card
  return { name, number, expiration, securityCode }
}
