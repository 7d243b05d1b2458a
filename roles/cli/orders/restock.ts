/** Whether cancelled units go back on sale. People are asked, and programs say it with a flag. */
import type { Command } from 'commander'
import { questionContext } from '../../../platform/terminal/questions.ts'

/** With both flags, commander leaves `restock` undefined until one is given. */
export function addRestockFlags(command: Command): void {
  command
    .option('--restock', 'put the units back on sale')
    .option('--no-restock', 'take them out of the stock, because they are missing or broken')
}

/** `cancelsUnits`: some have not left. Undefined for a program without a flag, and if none are. */
export async function askRestock(
  { json }: { readonly json: boolean },
  given: boolean | undefined,
  cancelsUnits: () => boolean | Promise<boolean> = () => true,
): Promise<boolean | undefined> {
  if (given !== undefined) return given
  if (json || process.stdin.isTTY !== true || !(await cancelsUnits())) return undefined
  const { select } = await import('@inquirer/prompts')
  const choices = [
    { value: false, name: 'Out of stock: they are missing or broken' },
    { value: true, name: 'Back on sale' },
  ]
  return await select({ message: 'What becomes of the units?', choices }, questionContext())
}

/** Without an answer they leave it: an unsold unit does less harm than a sold one that is missing. */
export const restockText = (restock: boolean | undefined): string =>
  restock
    ? 'The units go back on sale.'
    : `The units leave the stock${restock === undefined ? ', because --restock was not given' : ''}.`
