/** A short `npm run drill:disk` with each real store, with Stripe, and one that must fail. */
import { describe, expect, it } from 'vitest'
import { localS3Servers } from '../../../platform/s3/local-servers.ts'
import { linux, needs, program } from '../../../platform/testing/needs.ts'
import { expectDrillToPass, runDrill } from './lost-disk.ts'

describe('the drill of the lost disk', needs(linux), () => {
  for (const [kind, { programs }] of Object.entries(localS3Servers)) {
    it(`passes with ${kind}`, needs(...programs.map(program)), async () => {
      await expectDrillToPass(`--rounds 2 --store ${kind}`)
    })
  }

  it('finds each lost payment at Stripe listed, and the audit clean once they are decided', async () => {
    expect((await expectDrillToPass('--rounds 3 --stripe')).lostPayments).toBeGreaterThan(0)
  })

  it('fails if the changes are not sent', async () => {
    const { code, said } = await runDrill('--rounds 1 --changes-seconds 300')
    expect([code, said]).toEqual([1, expect.stringMatching(/^Lost: purchase /m)])
  })
})
