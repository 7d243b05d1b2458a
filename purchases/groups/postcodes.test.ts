import { expect, it, vi } from 'vitest'
import { AppError } from '../../common/errors.ts'
import { MATCHES_MAX, withPostcode } from './postcodes.ts'

const delivery = { addressId: 'a', country: 'US', pickup: [], postage: [] }
const address = {
  name: 'Ada',
  line1: '1 Main',
  city: 'Boulder',
  postalCode: '80302',
  country: 'US',
}
const localZones = [['804*'], ['803*']].map((postcodes) => ({ country: 'US', postcodes }))
const unmatched = new AppError('UNDELIVERABLE', { details: { unmatched: [7] } })

function reserving() {
  const getShipping = vi.fn(async () => ({ localZones, areasHash: 'h' }) as never)
  const addressOf = vi.fn(async () => address)
  return { group: { getShipping }, delivery, addressOf, deadline: { atUnixMs: 0 } as never }
}

it('reads neither the address nor any terms unless a seller has local zones', async () => {
  const given = reserving()
  expect(await withPostcode(given, async () => 'held')).toBe('held')
  expect([given.addressOf.mock.calls, given.group.getShipping.mock.calls]).toEqual([[], []])
})

it('tells the group the zone, and never the postcode [J7, J22]', async () => {
  const given = reserving()
  const reserve = vi.fn().mockRejectedValueOnce(unmatched).mockResolvedValue('held')
  expect(await withPostcode(given, reserve)).toBe('held')
  expect(reserve).toHaveBeenLastCalledWith({ sellers: [{ sellerId: 7, areasHash: 'h', zone: 2 }] })
  expect(JSON.stringify(given.group.getShipping.mock.calls)).not.toContain('80302')
})

it('gives up if the terms keep changing', async () => {
  const reserve = vi.fn().mockRejectedValue(unmatched)
  await expect(withPostcode(reserving(), reserve)).rejects.toBe(unmatched)
  expect(reserve).toHaveBeenCalledTimes(1 + MATCHES_MAX)
})
