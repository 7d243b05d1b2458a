/**
 * Asks a question whose usual answer is no. It writes to stderr, so that the output of the command
 * can be piped. Rejects at Ctrl-C.
 */
export async function confirm(message: string): Promise<boolean> {
  // Loaded late, because most commands ask nothing.
  const prompts = await import('@inquirer/prompts')
  return await prompts.confirm({ message, default: false }, { output: process.stderr })
}
