/** `npm run drill:disk` in full, with a folder as the store. */
import { it } from 'vitest'
import { linux, needs } from '../../../platform/testing/needs.ts'
import { expectDrillToPass } from './lost-disk.ts'

it('twenty deaths lose nothing that is 15 s old', {
  ...needs(linux),
  timeout: 3_600_000,
}, async () => {
  await expectDrillToPass('--rounds 20')
})
