/** Searches files for secrets. */
import { spawnSync } from 'node:child_process'

/** For long secrets: as text, and as the hexadecimal digits of a bytea in a dump. */
export function anywhere(secret: string): string[] {
  return [secret, hex(secret)]
}

/**
 * For short secrets, which also occur by chance: as a whole value in JSON, in JSON within JSON (a
 * dump doubles its backslashes), in XML, or in a row.
 */
export function asWholeValue(secret: string): string[] {
  const quoted = [
    `"${secret}"`,
    `\\"${secret}\\"`,
    `\\\\"${secret}\\\\"`,
    `'${secret}'`,
    `>${secret}<`,
  ]
  return [...quoted, ...quoted.map(hex), `\t${secret}\t`]
}

/** Files below `folder` that contain one of the texts. Follows links. */
export function filesHolding(folder: string, texts: readonly string[]): string[] {
  // One pass over hundreds of megabytes, as bytes.
  const flags = ['-R', '--binary-files=text', '--devices=skip', '-l', '-F', '-f', '-']
  const { status, stdout, stderr } = spawnSync('grep', [...flags, folder], {
    input: `${texts.join('\n')}\n`,
    env: { ...process.env, LC_ALL: 'C' },
    encoding: 'utf8',
    maxBuffer: 2 ** 24,
  })
  if (status !== 0 && status !== 1) throw new Error(`grep ended with ${status}: ${stderr}`)
  return stdout.split('\n').filter((path) => path !== '')
}

/**
 * Files and folders below `folder` that other users of the machine can read or write, if they know
 * the names. Follows links.
 */
export function openToOthers(folder: string): string[] {
  const isOpen = ['(', '!', '-perm', '/o=rw', '-o', '-print', ')']
  const isClosedFolder = ['-type', 'd', '!', '-perm', '-o=x', '-prune']
  const find = ['-L', folder, '-mindepth', '1', ...isOpen, ...isClosedFolder]
  const { status, stdout, stderr } = spawnSync('find', find, { encoding: 'utf8' })
  if (status !== 0) throw new Error(`find ended with ${status}: ${stderr}`)
  return stdout.split('\n').filter((path) => path !== '')
}

function hex(text: string): string {
  return Buffer.from(text).toString('hex')
}
