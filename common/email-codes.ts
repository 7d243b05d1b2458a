/** The codes with which buyers prove an email address (docs/internals/decisions/0071). */

export const CODE_DIGITS = 6
export const CODE_LASTS_MS = 15 * 60_000
/** With the limits of a mailbox, a stranger has at most 60 guesses a day at a million codes. */
export const CODE_TRIES_MAX = 3

/** `ticket` is the answer to the request for a code, and `code` the digits in the email. */
export type TypedCode = { readonly ticket: string; readonly code: string }

/** What a buyer can give wherever a change of the account asks for the password. */
export const oneTimePassword = ({ ticket, code }: TypedCode): string => `${ticket}:${code}`

/** Undefined: the text does not have the form of a one-time password. */
export function codeInPassword(password: string): TypedCode | undefined {
  const [, ticket, code] = /^([\w.-]+):(\d+)$/.exec(password) ?? []
  return ticket && code ? { ticket, code } : undefined
}
