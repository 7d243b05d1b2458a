/** Asks for passwords, and for the links in mails. Neither is ever part of a command line. */
import { readNewSecret, readSecret, type SecretSource } from '../../../platform/terminal/secrets.ts'
import { UsageError } from '../failures.ts'

type Asking = { readonly inPrompt: boolean }

export const passwordFileHelp =
  'read the password from the first line of this file (- is standard input)'
export const linkFileHelp = 'read the link from the first line of this file (- is standard input)'

export function secretFrom(
  { inPrompt }: Asking,
  file: string | undefined,
  flag = '--password-file FILE',
): SecretSource {
  if (inPrompt && file === '-') {
    throw new UsageError(`The prompt reads standard input, so name a file: ${flag}`)
  }
  return { file, flag }
}

export async function readNewPassword(question: string, source: SecretSource): Promise<string> {
  // Loaded late, because most commands ask nothing.
  const { password: rule } = await import('../../api/fields.ts')
  return await readNewSecret(question, { ...source, rule })
}

/** Takes the whole link, or only its token. */
export async function readLinkToken(asking: Asking, file: string | undefined): Promise<string> {
  const source = secretFrom(asking, file, '--link-file FILE')
  const pasted = (await readSecret('Paste the link from the email', source)).trim()
  const token = /(?:^|#token=)([\w-]+)>?$/.exec(pasted)?.[1]
  if (token === undefined) {
    throw new UsageError(
      'This is not the link from the email. It ends with #token= and a long code.',
    )
  }
  return token
}
