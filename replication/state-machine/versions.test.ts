import { describe, expect, it } from 'vitest'
import type { Command } from './application.ts'
import { inGroupVersion, stateVersion } from './versions.ts'

type Body = { readonly type: 'add' | 'new'; readonly seen?: string | undefined; note?: string }

const command = (body: Body): Command<Body> => ({
  request: { requestId: 'a', fingerprint: '', retention: 'day', submittedAtMs: 1 },
  body,
})
const application = {
  translations: [
    { from: stateVersion - 1, back: (body: Body) => (body.seen ? undefined : { type: body.type }) },
    {
      from: stateVersion,
      back: ({ type, seen }: Body) => (type === 'new' ? undefined : { type, seen }),
    },
  ],
}

describe('a command', () => {
  it('is written without new fields until all replicas run the new version', () => {
    const given = command({ type: 'add', seen: 'v', note: 'n' })
    const written = inGroupVersion(given, stateVersion - 1, application)
    expect(JSON.parse(JSON.stringify(written))).toEqual({
      ...given,
      body: { type: 'add', seen: 'v' },
    })
    expect(inGroupVersion(given, stateVersion, application)).toBe(given)
  })

  it('goes back through every version between the program and its group', () => {
    const twoBack = (body: Body) =>
      inGroupVersion(command(body), stateVersion - 2, application).body
    expect(twoBack({ type: 'add', note: 'n' })).toEqual({ type: 'add' })
    expect(() => twoBack({ type: 'add', seen: 'v' })).toThrow('as soon as all replicas')
    expect(() => twoBack({ type: 'new' })).toThrow('as soon as all replicas')
  })

  it('of a new type is refused until then', () => {
    const early = () => inGroupVersion(command({ type: 'new' }), stateVersion - 1, application)
    expect(early).toThrow('as soon as all replicas run the new version')
  })
})
