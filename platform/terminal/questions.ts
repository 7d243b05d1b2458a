import type { input } from '@inquirer/prompts'

/**
 * How a question of @inquirer/prompts is asked: on stderr, so that the output of the command can be
 * piped, and with the answer that may have been pasted ahead of it.
 */
export const questionContext = (): Parameters<typeof input>[1] => ({
  output: process.stderr,
  keepKeypressBuffer: true,
})
