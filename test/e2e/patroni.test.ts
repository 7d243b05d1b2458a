/** A short `./agora torture --patroni`. */
import { expect, it } from 'vitest'
import { whyNoPatroni } from '../torture/cluster/patroni.ts'
import { torture } from '../torture/for-tests.ts'

const missing = whyNoPatroni()
if (missing !== undefined) {
  console.error(`
  THE ENGINE postgres IS NOT TESTED with a PostgreSQL that fails over.
  To test it: ${missing}
`)
}

it.skipIf(missing !== undefined)(
  'a marketplace on a highly available PostgreSQL loses and doubles nothing when the primary dies',
  async () => {
    const { figures, faults } = await torture(['--patroni', '1', '--seed', '1'])
    expect(figures.purchases).toBeGreaterThanOrEqual(10)
    expect(faults.map(({ kind }) => kind)).toEqual(['primary'])
  },
)
