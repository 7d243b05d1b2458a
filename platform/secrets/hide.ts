/**
 * Keeps secrets out of messages and logs. A value that was refused may be anything, so it is shown
 * whole or not at all: nobody can tell where the password of a malformed URL ends.
 */

export const hidden = '***'

const secretNames = /(SECRET|PASSWORD|TOKEN|_KEYS?|_HEADERS)$|^(DATABASE_URL|WEBHOOK_URLS)$/
/** These name the file of a key. */
const keyFiles = /^TLS_KEY$|_CLIENT_KEY$/
/** A URL can have a token anywhere, and people paste a secret where its name is mentioned. */
const doubtfulNames = /SECRET|_KEY$|_URL$|_ENDPOINT$/
const signsOfSecret = /[@?\n]|:\/\/[^/:[]*:(?!\d+(?![^\s/,]))|(secret|key|password|token)s?\s*[=:]/i

/** Whether it is worth protecting a file that has this setting. */
export function holdsSecret(variable: string, value: string): boolean {
  const isSecret = secretNames.test(variable) && !keyFiles.test(variable)
  return value !== '' && (isSecret || /:\/\/\S*[@?]/.test(value))
}

/** Whether a message may repeat a value of this variable or flag. */
export function mayShow(variable: string, value: string): boolean {
  if (secretNames.test(variable) || doubtfulNames.test(variable)) return false
  return !signsOfSecret.test(value) && hideSecrets(value) === value
}

/** Without user, password and query. For a valid URL whose path is no secret. */
export function withoutCredentials(url: string): string {
  const { origin, pathname } = new URL(url)
  return origin + pathname
}

/** Each finds a secret after its first group. None ends inside an escape of JSON. */
const secretsInText: readonly RegExp[] = [
  // Up to the last @, because the password may have @, / or # itself.
  /(:\/\/[^\s"/:@[]{0,200}:)(?!(?:password|secret|…)@)[^\s"]{1,500}(?=@)/gi,
  /([?&][\w-]{0,30}(?:password|secret|token|key)=)(?:[^\s"&\\]|\\\\)+/gi,
  /(\s(?:ssl)?password=)(?:'[^'"\\]*'|(?:[^\s"\\]|\\\\)+)/g,
  /(--[a-z-]{0,30}(?:password|secret|token|key|card)=)(?:[^\n"'\\]|\\\\)+/g,
  /(\bagora-part-|\bwhsec_|\b[sr]k_(?:test|live)_)[\w+/=-]{8,}/g,
  /(-----BEGIN [A-Z ]{0,20}PRIVATE KEY-----)(?:[\w\s+/=]|\\n)+/g,
]

/**
 * For text that others have written, such as the errors of libraries. All of the log and of
 * standard error passes through it. It knows only the usual forms, so do not rely on it.
 */
export function hideSecrets(text: string): string {
  return secretsInText.reduce((rest, pattern) => rest.replace(pattern, `$1${hidden}`), text)
}
