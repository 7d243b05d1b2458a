import { questionContext } from './questions.ts'

/** Asks a question whose usual answer is no. Rejects at Ctrl-C. */
export async function confirm(message: string): Promise<boolean> {
  // Loaded late, because most commands ask nothing.
  const prompts = await import('@inquirer/prompts')
  return await prompts.confirm({ message, default: false }, questionContext())
}
