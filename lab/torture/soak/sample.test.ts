import { spawn } from 'node:child_process'
import { once } from 'node:events'
import { expect, it, onTestFinished } from 'vitest'
import { usedBy } from './sample.ts'
import { linux, needs } from '../../../platform/testing/needs.ts'

/** Node.js makes its pipes from sockets, so each is both a file and a connection. */
async function processWithPipes(count: number): Promise<number> {
  const stdio = Array.from({ length: count }, () => 'pipe' as const)
  const child = spawn('sh', ['-c', 'echo ready; read line'], { stdio })
  onTestFinished(() => void child.kill())
  await once(child.stdout, 'data')
  return child.pid as number
}

it('adds up the connections of several processes, but not their files', needs(linux), async () => {
  const [few, many] = [await processWithPipes(3), await processWithPipes(8)]
  // A child may inherit other files.
  const { files } = usedBy([many])
  const connections = (usedBy([few]).connections ?? 0) + (usedBy([many]).connections ?? 0)
  expect(connections).toBeGreaterThanOrEqual(11)
  expect(files).toBeGreaterThanOrEqual(8)
  expect(usedBy([few, many])).toMatchObject({ files, connections })
})
