/** What the parts of the tour share. */
import { writeFileSync } from 'node:fs'
import { join } from 'node:path'
import { goodCard } from '../../../../operations/demo/people.ts'
import type { Output, Run, Shell } from '../shell.ts'

export const picture = Buffer.from(
  'iVBORw0KGgoAAAANSUhEUgAAAAEAAAABCAYAAAAfFcSJAAAADUlEQVR42mNk+M9QDwADhgGAWjR9awAAAABJRU5ErkJggg==',
  'base64',
)

export const reason = ['--reason', 'For the record.'] as const
export const reference = ['--reference', 'Transfer 1'] as const

/** Of a list or a page. After a failure, it is `{}`. */
export const firstOf = (result: Output): Output => (result.items ?? result)[0] ?? {}

/** The command lines of one marketplace. */
export type Scene = {
  readonly shell: Shell
  readonly dataDir: string
  readonly agora: Run
  readonly seller: Run
  readonly buyer: Run
  /** The flags with the password of all accounts. */
  readonly password: readonly string[]
  /** Returns its path. With `content`, it also writes it. */
  file(name: string, content?: string | Buffer): string
  buy(itemId: string, units?: number, ...flags: readonly string[]): Promise<Output>
}

export function sceneAt(
  shell: Shell,
  dataDir: string,
  folder: string,
  settings?: NodeJS.ProcessEnv,
): Scene {
  const file: Scene['file'] = (name, content) => {
    if (content !== undefined) writeFileSync(join(folder, name), content)
    return join(folder, name)
  }
  const seller = shell.prompt('seller', '--data-dir', dataDir)
  const buyer = shell.prompt('buyer', '--data-dir', dataDir)
  const buy: Scene['buy'] = async (itemId, units = 1, ...flags) => {
    await buyer('add', itemId, units)
    await buyer('cart')
    return await buyer('buy', '--card-file', file('card.json', JSON.stringify(goodCard)), ...flags)
  }
  const password = ['--password-file', file('password', 'a long password')]
  return {
    shell,
    dataDir,
    agora: shell.operator(dataDir, settings),
    seller,
    buyer,
    password,
    file,
    buy,
  }
}
