/** The program behind ./agora, and what a process has written when it ends. */
import type { ChildProcessWithoutNullStreams } from 'node:child_process'
import { once } from 'node:events'
import { text } from 'node:stream/consumers'
import { assetPath } from '../../../platform/assets.ts'

export type Run = { readonly code: number | null; readonly stdout: string; readonly stderr: string }

export const launcher = assetPath('dist/launcher/main.js')

export async function finished(
  child: ChildProcessWithoutNullStreams,
  input: string | Buffer,
): Promise<Run> {
  // It may end without reading.
  child.stdin.on('error', () => undefined).end(input)
  const [stdout, stderr] = [text(child.stdout), text(child.stderr)]
  const [code] = await once(child, 'close')
  return { code, stdout: await stdout, stderr: await stderr }
}
