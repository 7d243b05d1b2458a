/** Reads e-mail addresses as people type them. */
import { domainToASCII } from 'node:url'
import { z } from 'zod'
import { EMAIL_LENGTH_MAX, isEmail } from '../../common/office/mail.ts'
import * as field from './fields.ts'

const beyondAscii = /\P{ASCII}/u
/** domainToASCII() reads a URL: it would drop a path, and decode `%41`. */
const domainCharacters = /^[a-z0-9.\-\P{ASCII}]+$/u

/** Trimmed, and with the domain in lower case and as punycode. The result may be no address. */
export function tidyEmail(typed: string): string {
  const text = typed.trim()
  const at = text.lastIndexOf('@')
  const domain = text.slice(at + 1)
  if (at < 0 || text.length > EMAIL_LENGTH_MAX || !domainCharacters.test(domain.toLowerCase())) {
    return text
  }
  const ascii = beyondAscii.test(domain) ? domainToASCII(domain) : domain.toLowerCase()
  return `${text.slice(0, at)}@${ascii}`
}

export function emailProblem(text: string): string | undefined {
  if (isEmail(text)) return undefined
  if (text.length > EMAIL_LENGTH_MAX) return `must be at most ${EMAIL_LENGTH_MAX} characters`
  const local = text.slice(0, Math.max(0, text.lastIndexOf('@')))
  return beyondAscii.test(local)
    ? 'must have only ASCII characters before the @'
    : 'must be one email address without a name, as in ada@example.com'
}

export const emailAddress = z
  .string(field.notText)
  .overwrite(tidyEmail)
  .refine(...field.without(emailProblem))
  .meta({ format: 'idn-email', maxLength: EMAIL_LENGTH_MAX, examples: ['ada@example.com'] })
