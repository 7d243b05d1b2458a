import { expect, it } from 'vitest'
import { letterOf, type Scene, samples } from '../testing/letters.ts'

const shopEmail = 'hello@lights.example'

async function withReplyTo(scene: Scene): Promise<string[]> {
  const names = Object.entries(samples).map(async ([name, mail]) =>
    (await letterOf(mail, scene)).replyTo ? name : [],
  )
  return (await Promise.all(names)).flat()
}

const ofOrder = [
  'refund',
  'shipment',
  'cancelledBySeller',
  'requested',
  'accepted',
  'declined',
  'tracking',
]

it('a buyer’s answer about an order goes to the shop, and the mail says so', async () => {
  expect(await withReplyTo({ shopEmail })).toEqual(['purchase', ...ofOrder])
  expect(await letterOf(samples.shipment, { shopEmail })).toMatchObject({
    replyTo: { name: 'Sam’s Lights', address: shopEmail },
    text: expect.stringContaining('Reply to this email to reach Sam’s Lights.'),
  })
})

it('of a purchase from two shops, only the mails about one of them have a Reply-To', async () => {
  expect(await withReplyTo({ shopEmail, hasTwoSellers: true })).toEqual(ofOrder)
})

it.each<Scene>([
  {},
  { shopEmail, order: { soldBy: 'nord' } },
  { shopEmail: `${shopEmail}\r\nBcc: eve@evil.example` },
])('no mail has one with %j', async (scene) => expect(await withReplyTo(scene)).toEqual([]))
