/**
 * Proves that the backup key has left this machine: its file is gone from here, and the operator
 * can still give the key.
 */
import { fstatSync, statSync } from 'node:fs'
import { hostname, userInfo } from 'node:os'
import { dirname } from 'node:path'
import { shellWord } from '../../platform/postgres/processes.ts'
import { readTextOrInput } from '../../platform/text-file.ts'
import { UsageError } from '../../roles/cli/failures.ts'
import { say } from '../../roles/cli/output.ts'
import { keyInText } from '../backup/sealed/keys.ts'
import { fileNames, isTaken, typed } from './files.ts'
import { questionContext } from '../../platform/terminal/questions.ts'

export type KeyToMove = {
  /** Where `init` has written its file. */
  readonly path: string
  /** BACKUP_KEY */
  readonly setting: string
}

export function howToMove({ path }: KeyToMove): string {
  const login = `${userInfo().username}@${hostname()}`
  const remote = (command: string): string => `ssh ${login} ${shellWord(command)}`
  return `Only ${typed(path)} can restore a backup, so it must leave this machine. On another computer:
  ${remote(`cat ${shellWord(path)}`)} >${fileNames.key}
  ${remote(`rm ${shellWord(path)}`)}
Keep it in two places, with a note of where the backups are.`
}

export const howToFinish = `./agora init is not finished, and the marketplace does not start yet. To go on: ./agora init --finish
That asks for the key of your copy. A script gives it on standard input.`

/** Asks at a terminal, and otherwise reads standard input. Throws UsageError. */
export async function proveKeyMoved(key: KeyToMove): Promise<void> {
  if (process.stdin.isTTY) return await askForKey(key)
  const input = fstatSync(0)
  const isFromThisDisk = input.isFile() && input.dev === statSync(dirname(key.path)).dev
  const problem = isFromThisDisk
    ? 'Standard input is a file on the disk of this machine. Send the key from another one.'
    : await whyNotProven(key, await readTextOrInput('-'))
  if (problem === undefined) return
  throw new UsageError(`${problem}\n${isTaken(key.path) ? howToMove(key) : ifLost}\n${howToFinish}`)
}

const ifLost = `If the key is lost, ./agora backup-key ${fileNames.key} makes a new one, and prints its line for .env.`

async function askForKey(key: KeyToMove): Promise<void> {
  const { password } = await import('@inquirer/prompts')
  say(isTaken(key.path) ? howToMove(key) : ifLost)
  const message = 'From your copy, paste the line that begins with AGE-SECRET-KEY:'
  const validate = async (text: string) => (await whyNotProven(key, text)) ?? true
  await password({ message, validate, mask: true }, questionContext()).catch((error) => {
    throw Object(error).name === 'ExitPromptError' ? new UsageError(howToFinish) : error
  })
}

/** The copy is checked first, so that nobody is told to delete the only good one. */
async function whyNotProven(key: KeyToMove, copy: string): Promise<string | undefined> {
  try {
    const { setting } = await keyInText(copy, 'your copy')
    if (setting !== key.setting) return 'This is another key than that of BACKUP_KEY in .env.'
  } catch (error) {
    if (error instanceof UsageError) return error.message
    throw error
  }
  if (!isTaken(key.path)) return undefined
  return `The key is right. Once it is saved elsewhere, delete ${key.path}, and give it again.`
}
