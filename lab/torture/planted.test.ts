/**
 * Finding a planted bug takes minutes, so only `./agora torture --plant` does. They must still fit.
 */
import { readFileSync } from 'node:fs'
import { expect, it } from 'vitest'
import { assetPath } from '../../platform/assets.ts'
import { isCopied, plantedBugs } from './planted.ts'

it.each(Object.entries(plantedBugs))('each edit of %s has its one place', (_, { edits }) => {
  for (const { file, find } of edits) {
    expect(readFileSync(assetPath(file), 'utf8').split(find)).toHaveLength(2)
  }
})

it('copies the hidden files that a run reads, but nothing of yours', () => {
  const needed = ['.env.example', 'agora', 'replication/storage/journal.ts']
  const yours = ['.env', '.agora', '.git', 'node_modules', 'dist', 'torture-7']
  expect([...needed, ...yours].filter(isCopied)).toEqual(needed)
})
