/** Five minutes of `./agora torture` with a new seed. As root, on machines made of namespaces. */
import { randomInt } from 'node:crypto'
import { expect, it } from 'vitest'
import { whyNoHosts } from '../../torture/cluster/namespaces.ts'
import { kindNames, kindsAnywhere } from '../../torture/faults/kinds.ts'
import { torture } from '../../torture/for-tests.ts'

it(
  'five minutes of torture find nothing [P1, P2, P3, P4, P6, P7, P12, T1, T4, T9, K1, S4, R3, O11, U3, U11]',
  async () => {
    const seed = randomInt(1_000_000)
    console.log(`The seed of the torture is ${seed}.`)
    const obstacle = whyNoHosts()
    if (obstacle) console.warn(`NOT TRIED: faults of machines, disks and the network: ${obstacle}`)
    const where = obstacle ? [] : ['--hosts']
    const { figures, faults, calls } = await torture([
      '--seed',
      `${seed}`,
      '--minutes',
      '5',
      ...where,
    ])
    // The test shows something only if people bought, were refused, and were disturbed.
    expect(figures.purchases).toBeGreaterThanOrEqual(10)
    expect(figures['failed purchases']).toBeGreaterThan(0)
    expect(figures.receipts).toBeGreaterThan(10)
    expect(figures['orders delivered']).toBeGreaterThan(0)
    for (const name of ['refunds', 'orders of partners', 'purchases across marketplaces']) {
      expect(figures[name], name).toBeGreaterThan(0)
    }
    expect(calls.unknown).toBeGreaterThan(0)
    expect(new Set(faults.map(({ kind }) => kind))).toEqual(
      new Set(obstacle ? kindsAnywhere : kindNames),
    )
    if (!obstacle)
      expect(Math.max(...faults.flatMap((fault) => fault.packets ?? []))).toBeGreaterThan(0)
  },
  40 * 60_000,
)
