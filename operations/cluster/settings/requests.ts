/**
 * How a command asks a supervisor to read `.env` again. Only the supervisor can judge the file,
 * because only it knows its flags and its environment. Request and answer are files in a private
 * folder. The name of a request says everything, so a supervisor can also answer one of root.
 */
import { randomBytes } from 'node:crypto'
import { existsSync, readdirSync, rmSync, writeFileSync } from 'node:fs'
import { join } from 'node:path'
import { writeFileAtomically } from '../../../platform/atomic-file.ts'
import { waitFor } from '../../../platform/postgres/processes.ts'
import { readJson } from '../../../platform/text-file.ts'
import type { ClusterDirectory } from '../directory.ts'
import { stemOf } from './record.ts'

export type Answer = {
  /** Why the file cannot be applied. Undefined: it can. */
  readonly refusal?: string | undefined
}

export type Request = {
  /** The process that gets the settings at its next start. Undefined: they are only checked. */
  readonly name: string | undefined
  /** That process is to get the settings that it had before the last request for it. */
  readonly isUndo: boolean
  /** Throws the error of the file system. */
  answer(answer: Answer): void
}

const answerTimeoutMs = 60_000

/** Undefined: the supervisor does not answer. */
export async function ask(
  part: ClusterDirectory,
  name = '',
  kind?: 'undo',
): Promise<Answer | undefined> {
  const stem = `${stemOf(part)}.${randomBytes(6).toString('hex')}.${name}${kind ? `.${kind}` : ''}`
  const [request, answer] = [`${stem}.request`, `${stem}.answer`]
  writeFileSync(request, '', { mode: 0o600 })
  try {
    const isAnswered = await waitFor(() => existsSync(answer), { timeoutMs: answerTimeoutMs })
    return isAnswered ? (readJson(answer) as Answer) : undefined
  } finally {
    for (const path of [request, answer]) rmSync(path, { force: true })
  }
}

/** Each request is returned only once. */
export function takeRequests(part: ClusterDirectory): Request[] {
  const folder = part.runningSettings
  return (existsSync(folder) ? readdirSync(folder) : []).flatMap((file) => {
    const path = join(folder, file)
    if (!path.startsWith(`${stemOf(part)}.`) || !path.endsWith('.request')) return []
    rmSync(path, { force: true })
    const answerPath = path.replace(/request$/, 'answer')
    const [, , name, kind] = file.split('.')
    return {
      name: name || undefined,
      isUndo: kind === 'undo',
      answer: (answer: Answer) => writeFileAtomically(answerPath, JSON.stringify(answer)),
    }
  })
}
