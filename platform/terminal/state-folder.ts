/**
 * The folder in which the command lines keep sessions, history and seen ids for later runs. They
 * work without it.
 */
import { existsSync, mkdirSync, mkdtempSync, rmdirSync, rmSync } from 'node:fs'
import { homedir, userInfo } from 'node:os'
import { dirname, isAbsolute, join } from 'node:path'
import { messageOf } from '../../common/errors.ts'
import { writeFileAtomically } from '../atomic-file.ts'
import { whyForeign } from '../private-folder.ts'

/** Nothing can be created below it. */
const nowhere = '/dev/null'

/** `~/.local/state/agora`, or the same in XDG_STATE_HOME. */
export function stateFolder(): string {
  const folder = chosenFolder()
  // If the home is /tmp, another user could provide a session of theirs, and see what we buy.
  return whyForeign(folder) === undefined ? folder : nowhere
}

function chosenFolder(): string {
  const { XDG_STATE_HOME = '' } = process.env
  // A relative path would leave files wherever a command is called. XDG says to ignore it.
  if (isAbsolute(XDG_STATE_HOME)) return join(XDG_STATE_HOME, 'agora')
  const home = [homedir, () => userInfo().homedir].map(attempt).find(isHome)
  return home === undefined ? nowhere : join(home, '.local', 'state', 'agora')
}

/** The system may not know the user, as in some containers. */
function attempt(read: () => string): string {
  try {
    return read()
  } catch {
    return ''
  }
}

/** A home that does not exist is not ours to create. */
function isHome(path: string): boolean {
  return isAbsolute(path) && existsSync(path)
}

/** Why nothing can be kept in the folder. Undefined: it seems to be possible. */
export function whyNotKept(folder: string): string | undefined {
  if (folder === nowhere) return 'you have no home folder of your own'
  let existing = folder
  while (!existsSync(existing)) existing = dirname(existing)
  try {
    // Permissions do not tell everything: root has them all, also where nothing can be created.
    rmdirSync(mkdtempSync(join(existing, '.agora-')))
    return undefined
  } catch (error) {
    return describeWriteError(folder, error)
  }
}

/** `/home/ann/.local/state/agora cannot be written (no space left on device)` */
export function describeWriteError(folder: string, error: unknown): string {
  const message = messageOf(error)
  return `${folder} cannot be written (${/^[A-Z]+: ([^,]*)/.exec(message)?.[1] ?? message})`
}

export function writeState(path: string, text: string): void {
  createFolder(dirname(path))
  writeFileAtomically(path, text)
}

/** mkdirSync with `recursive` never returns where nobody can create a folder, as in /proc. */
export function createFolder(path: string): void {
  if (existsSync(path)) return
  createFolder(dirname(path))
  try {
    mkdirSync(path, { mode: 0o700 })
  } catch (error) {
    // Another command may have created it in the meantime.
    if (!existsSync(path)) throw error
  }
}

/** A file that cannot be removed only has a session that has ended, or old ids. */
export function removeState(path: string): void {
  try {
    rmSync(path, { force: true })
  } catch {
    // The folder cannot be written, so nothing new replaces the file either.
  }
}
