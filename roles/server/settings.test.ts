import { expect, it, vi } from 'vitest'
import { AppError } from '../../common/errors.ts'
import type { Settings__Output } from '../../db-customers/api.ts'
import type { Customers } from './groups.ts'
import { createSettings } from './settings.ts'

const categoryNames = { 0: 'Other', 1: 'Books' }
const front = { headline: 'Good things from independent shops', text: '', sellWithUs: true }
const defaults = { name: 'Bazaar', pages: [], categoryNames, front }
const unset: Settings__Output = {
  name: '',
  colour: '',
  logoHash: '',
  categories: [],
  pages: [],
  sellersNeedApproval: false,
  frontPage: null,
}

function cache() {
  const clock = { nowMs: 0 }
  const getSettings = vi.fn<Customers['getSettings']>().mockResolvedValue(unset)
  const { current, areKnown } = createSettings(
    { getSettings },
    { shopName: 'Bazaar', categoryNames },
    () => clock.nowMs,
  )
  return { clock, getSettings, current, areKnown }
}

it('whatever the operator has not set has its default', async () => {
  expect(await cache().current()).toEqual(defaults)
})

it('the operator’s categories replace those of the configuration', async () => {
  const { getSettings, current } = cache()
  getSettings.mockResolvedValue({
    ...unset,
    name: 'Souk',
    colour: '#0b6e4f',
    logoHash: 'ab',
    categories: [{ id: 9, name: 'Spices' }],
    pages: [{ slug: 'terms', title: 'Terms', text: '' }],
  })
  expect(await current()).toEqual({
    name: 'Souk',
    colour: '#0b6e4f',
    logo: '/logos/ab',
    front,
    categoryNames: { 0: 'Other', 9: 'Spices' },
    pages: [{ slug: 'terms', title: 'Terms' }],
  })
})

it('they are read only on demand, and once in two seconds', async () => {
  const { clock, getSettings, current } = cache()
  expect(getSettings).not.toHaveBeenCalled()
  await Promise.all([current(), current()])
  getSettings.mockResolvedValue({ ...unset, name: 'Souk' })
  clock.nowMs = 1_999
  expect((await current()).name).toBe('Bazaar')
  clock.nowMs = 2_000
  expect((await current()).name).toBe('Souk')
  expect(getSettings).toHaveBeenCalledTimes(2)
})

it('a group that fails leaves the last ones, and is asked again after a pause', async () => {
  const { clock, getSettings, current, areKnown } = cache()
  getSettings.mockRejectedValue(new AppError('UNAVAILABLE'))
  expect(await current()).toEqual(defaults)
  getSettings.mockResolvedValueOnce({ ...unset, name: 'Souk' })
  expect([await current(), areKnown()]).toEqual([defaults, false])
  for (const nowMs of [2_000, 4_000]) {
    clock.nowMs = nowMs
    expect([(await current()).name, areKnown()]).toEqual(['Souk', true])
  }
  expect(getSettings).toHaveBeenCalledTimes(3)
})

it('nobody waits for a slow group, and its late answer counts', async () => {
  const { clock, getSettings, current } = cache()
  let answer = (_: Settings__Output): void => undefined
  getSettings.mockReturnValue(new Promise((resolve) => (answer = resolve)))
  expect(await current(1)).toEqual(defaults)
  clock.nowMs = 60_000
  expect(await current(60_000)).toEqual(defaults)
  answer({ ...unset, name: 'Souk' })
  expect((await current(120_000)).name).toBe('Souk')
  expect(getSettings).toHaveBeenCalledTimes(1)
})

it('the payment mode is asked for with them, and stays while nobody answers', async () => {
  const clock = { nowMs: 0 }
  const paymentMode = vi.fn<() => Promise<'test' | 'live' | undefined>>()
  const { current } = createSettings(
    { getSettings: async () => unset },
    { shopName: 'Bazaar', categoryNames, paymentMode },
    () => clock.nowMs,
  )
  const seen = []
  for (const answer of [undefined, 'test', undefined, 'live'] as const) {
    paymentMode.mockResolvedValue(answer)
    seen.push((await current()).paymentMode)
    clock.nowMs += 60_000
  }
  expect(seen).toEqual([undefined, 'test', 'test', 'live'])
})
