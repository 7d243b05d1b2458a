import { describe, expect, it } from 'vitest'
import { AppError, type ErrorCode } from '../../common/errors.ts'
import { writeOnce } from './groups.ts'

/** Stores every outcome by request id, like the real groups. */
function groupThat(decide: () => ErrorCode | undefined) {
  const kept = new Map<string, ErrorCode | undefined>()
  return async ({ requestId }: { requestId: string }): Promise<string> => {
    const replayed = kept.has(requestId)
    const code = replayed ? kept.get(requestId) : decide()
    kept.set(requestId, code)
    if (code !== undefined) throw new AppError(code, { details: replayed ? { replayed } : {} })
    return `done as ${requestId}`
  }
}

const key = { requestIdFor: (step: string) => step, fingerprint: 'f', keepForADay: true }

describe('an idempotency key', () => {
  it.each(['UNAUTHENTICATED', 'SESSION_EXPIRED', 'RATE_LIMITED'] as const)(
    'can be used again after %s, and has one effect',
    async (code) => {
      let isRefused = true
      const write = groupThat(() => (isRefused ? code : undefined))
      await expect(writeOnce(key, 'open', write)).rejects.toMatchObject({ code })
      await expect(writeOnce(key, 'open', write)).rejects.toMatchObject({ code })
      isRefused = false
      const done = await writeOnce(key, 'open', write)
      expect(await writeOnce(key, 'open', write)).toBe(done)
    },
  )

  it('always gives the same answer once the request itself was refused', async () => {
    let decisions = 0
    const write = groupThat(() => {
      decisions += 1
      return 'CART_EMPTY'
    })
    for (let repeat = 0; repeat < 3; repeat += 1) {
      await expect(writeOnce(key, 'open', write)).rejects.toMatchObject({
        code: 'CART_EMPTY',
      })
    }
    expect(decisions).toBe(1)
  })
})
