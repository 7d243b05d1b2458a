/** A short `./agora torture --patroni`. */
import { expect, it } from 'vitest'
import { missingForPatroni } from '../../../lab/torture/cluster/patroni.ts'
import { torture } from '../../run-torture.ts'
import { needs } from '../../../platform/testing/needs.ts'

it(
  'a marketplace on a highly available PostgreSQL loses and doubles nothing when the primary dies',
  needs(missingForPatroni()),
  async () => {
    const { figures, faults } = await torture(['--patroni', '1', '--seed', '1', '--rate', '30'])
    expect(figures.purchases).toBeGreaterThanOrEqual(10)
    expect(faults.map(({ kind }) => kind)).toEqual(['primary'])
  },
)
