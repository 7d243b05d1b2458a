import { mkdtempSync, rmSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { afterAll, expect, it } from 'vitest'
import { ClusterDirectory } from '../../../operations/cluster/directory.ts'
import { localVictim } from './victim.ts'

const directory = new ClusterDirectory(mkdtempSync(join(tmpdir(), 'agora-victim-')))
afterAll(() => rmSync(directory.path, { recursive: true }))

it('comes back by itself if no order releases it', async () => {
  const killed = localVictim('buyer-0', directory).kill(1)
  expect(directory.isHeldDown('buyer-0')).toBe(true)
  await killed
  await expect.poll(() => directory.isHeldDown('buyer-0')).toBe(false)
})

it('refuses a process that does not run here, and leaves down what the operator has killed', async () => {
  directory.holdDown('buyer-1')
  const victim = localVictim('buyer-1', directory)
  await expect(victim.check()).rejects.toThrow('buyer-1 does not run on this machine')
  await victim.release()
  expect(directory.isHeldDown('buyer-1')).toBe(true)
})
