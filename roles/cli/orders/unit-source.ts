/** Whether the refund of a sale is for shipped units, or for open ones. People are asked. */
import { Option } from 'commander'
import { type UnitSource, unitSources } from '../../../common/orders/refunds.ts'
import { questionContext } from '../../../platform/terminal/questions.ts'

export const unitSourceOption = (): Option =>
  new Option(
    '--from <which>',
    'units that are shipped, or still open (default: shipped ones first)',
  ).choices(unitSources)

/** Undefined for a program, and if it makes no difference. */
export async function askUnitSource(
  { json }: { readonly json: boolean },
  isAmbiguous: () => Promise<boolean>,
): Promise<UnitSource | undefined> {
  if (json || process.stdin.isTTY !== true || !(await isAmbiguous())) return undefined
  const { select } = await import('@inquirer/prompts')
  const choices = [
    { value: 'shipped', name: 'Shipped ones' },
    { value: 'open', name: 'Ones that have not left. They are cancelled' },
  ] as const
  const message = 'Some units are shipped, and some have not left. Which do you refund?'
  return await select({ message, choices }, questionContext())
}
