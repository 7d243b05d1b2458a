/**
 * Reads passwords and card details from the terminal, a file or standard input. Never from flags:
 * other users of the machine and the history of the shell would see them.
 */
import type { ZodType } from 'zod'
import { readTextOrInput } from '../text-file.ts'
import { questionContext } from './questions.ts'

/** A secret is needed, but there is no terminal to ask at. */
export class NoTerminalError extends Error {
  override readonly name = 'NoTerminalError'
}

export type SecretSource = {
  /** `-` reads standard input. */
  readonly file: string | undefined
  /** The flag that names the file, for the error message. */
  readonly flag: string
  /** What people must type. They are told at once if it is something else. */
  readonly rule?: ZodType | undefined
}

/** `must be 3 or 4 digits`. Undefined: nothing is wrong. */
export function problemOf(rule: ZodType, text: string): string | undefined {
  return rule.safeParse(text).error?.issues[0]?.message
}

/** For a question: whether the answer is right, or else what is wrong. */
export function validateWith(rule: ZodType | undefined): (text: string) => true | string {
  return (text) => {
    const problem = rule === undefined ? undefined : problemOf(rule, text)
    return problem === undefined || `It ${problem}.`
  }
}

/** Returns the first line. */
export async function readSecret(question: string, source: SecretSource): Promise<string> {
  if (source.file !== undefined) {
    const [first = ''] = (await readTextOrInput(source.file)).split('\n')
    return first
  }
  if (!process.stdin.isTTY) {
    throw new NoTerminalError(
      `${question}: there is no terminal to ask at. Use ${source.flag} (- is standard input).`,
    )
  }
  // Loaded late, because most commands ask nothing.
  const { password } = await import('@inquirer/prompts')
  const validate = validateWith(source.rule)
  return await password({ message: question, mask: true, validate }, questionContext())
}

/** Like readSecret, but people have to type a new secret twice. */
export async function readNewSecret(question: string, source: SecretSource): Promise<string> {
  for (;;) {
    const secret = await readSecret(question, source)
    if (source.file !== undefined) return secret
    if ((await readSecret('Repeat it', { ...source, rule: undefined })) === secret) return secret
    process.stderr.write('The two do not match. Try again.\n')
  }
}
