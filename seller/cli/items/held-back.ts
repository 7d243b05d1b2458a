/** Tells a seller whose items the operator keeps off sale until it has finished its setup. */
import { type SetupStep, setupWords } from '../../../common/office/settings.ts'
import { ApiProblem } from '../../../roles/api/api-problem.ts'
import { asTyped } from '../../../roles/cli/context.ts'
import { say } from '../../../roles/cli/output.ts'
import type { Context } from './flags.ts'

const commands: Readonly<Record<SetupStep, string>> = {
  shipping: 'shipping --help',
  legalDetails: 'legal-details set --help',
}

export async function sayIfHeldBack(context: Context): Promise<void> {
  const setup = await context.client.setup().catch((error: unknown) => {
    // A failure here must not look like one of the import.
    if (!(error instanceof ApiProblem)) throw error
  })
  if (!setup?.isRequired || setup.missing.length === 0) return
  say(`Your items are not on sale until you have ${setupWords(setup.missing)}.`)
  for (const step of setup.missing) say(`See ${asTyped(context, commands[step])}`)
}
