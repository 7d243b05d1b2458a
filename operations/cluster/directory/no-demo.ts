/** Keeps the commands for trying things away from a marketplace that real people use. */
import { isLive, stripeConfig } from '../../../integrations/stripe/config.ts'
import { shellWord } from '../../../platform/postgres/processes.ts'
import { UsageError } from '../../../roles/cli/failures.ts'
import type { ClusterDirectory } from '../directory.ts'
import { isPublicDirectory, marketplaceNameIn, settingsOfDirectory } from './public-mark.ts'
import { questionContext } from '../../../platform/terminal/questions.ts'

/** False if it is public, or takes real money. */
export function isDemo(directory: ClusterDirectory): boolean {
  return !isPublicDirectory(directory) && !isLive(stripeConfig(settingsOfDirectory(directory)))
}

/** `effect`: what the command does, such as `seed adds made-up orders`. Throws UsageError. */
export function refuseUnlessDemo(directory: ClusterDirectory, effect: string): void {
  if (isDemo(directory)) return
  throw new UsageError(
    `${marketplaceNameIn(directory)} is a public marketplace, and ${effect}. Nothing was changed.\n` +
      'To try things, install Agora in another folder, and run the demo there.',
  )
}

type Danger = {
  /** A sentence about what the command does. */
  readonly effect: string
  /** The value of `--confirm`. */
  readonly confirm: string | undefined
}

/** Unless it is a demo, the operator must give the name of the marketplace. Throws UsageError. */
export async function confirmUnlessDemo(
  directory: ClusterDirectory,
  danger: Danger,
): Promise<void> {
  if (!isDemo(directory)) await confirmByName(marketplaceNameIn(directory), danger)
}

/** Throws UsageError. */
export async function confirmByName(name: string, { effect, confirm }: Danger): Promise<void> {
  const warning = `${name} is a public marketplace. ${effect}`
  if (confirm === undefined && !process.stdin.isTTY) {
    throw new UsageError(
      `${warning}\nNothing was changed. If you mean it, add: --confirm ${shellWord(name)}`,
    )
  }
  const given = confirm ?? (await ask(`${warning}\nTo go on, type its name:`))
  if (given.trim().normalize() === name.normalize()) return
  throw new UsageError(`Nothing was changed, because the name of this marketplace is ${name}.`)
}

async function ask(message: string): Promise<string> {
  const { input } = await import('@inquirer/prompts')
  return await input({ message }, questionContext()).catch((error) => {
    throw Object(error).name === 'ExitPromptError' ? new UsageError('Nothing was changed.') : error
  })
}
