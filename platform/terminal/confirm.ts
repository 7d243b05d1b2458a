import { questionContext } from './questions.ts'

/** `usual`: the answer that Enter gives. Rejects at Ctrl-C. */
export async function confirm(message: string, usual: boolean = false): Promise<boolean> {
  // Loaded late, because most commands ask nothing.
  const prompts = await import('@inquirer/prompts')
  return await prompts.confirm({ message, default: usual }, questionContext())
}
