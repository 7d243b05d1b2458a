/**
 * Finding a planted bug takes minutes, so only `./agora torture --plant` does. They must still fit.
 */
import { readFileSync } from 'node:fs'
import { expect, it } from 'vitest'
import { assetPath } from '../../platform/assets.ts'
import { plantedBugs } from './planted.ts'

it.each(Object.entries(plantedBugs))('each edit of %s has its one place', (_, { edits }) => {
  for (const { file, find } of edits) {
    expect(readFileSync(assetPath(file), 'utf8').split(find)).toHaveLength(2)
  }
})
