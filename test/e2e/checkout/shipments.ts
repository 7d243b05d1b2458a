/** The rules of docs/reference/rules.md about lists of orders, and shipping many at once. */
import { parse } from 'csv-parse/sync'
import { expect, it } from 'vitest'
import { csvOf } from '../../../common/csv.ts'
import type { OrderBody } from '../../../roles/api/orders.ts'
import type { ShipmentResult } from '../../../seller/api/shipment-result.ts'
import type { Market } from './market.ts'
import { inUs, ordered } from './shopping.ts'

type Row = Record<string, string>

const fileOf = (rows: readonly Row[]): Buffer =>
  Buffer.from(csvOf([Object.keys(rows[0] ?? {}), ...rows.map(Object.values)]))

const outcomesOf = (results: readonly ShipmentResult[]): string[] =>
  results.map(({ outcome }) => outcome)

export function shipmentRules(market: () => Market): void {
  it('a file of tracking numbers ships nothing twice, and its text stays text [J19]', async () => {
    const address = { ...inUs, name: '=cmd|calc', line1: '1;=2+3', postalCode: '07743' }
    const [{ shop, shopper, id: first }, foreign] = await Promise.all([
      ordered(market(), { units: 3, address }),
      ordered(market(), { units: 1 }),
    ])
    for (const to of [address, inUs, inUs]) {
      await shopper.add(shop, 2)
      await shopper.deliverTo(to)
      await shopper.buy()
    }
    const { client } = shop
    const oldest = await client.listOrders({ sort: 'oldest', limit: 3 })
    const rest = await client.nextPage<OrderBody>(oldest.next ?? '')
    const ids = [...oldest.items, ...rest.items].map(({ id }) => id)
    expect(ids.toReversed()).toEqual((await shop.orders()).map(({ id }) => id))
    expect(await shop.orders(`?id=${first}&id=${foreign.id}`)).toMatchObject([{ id: first }])
    expect(await shop.orders('?state=open&delivery=pickup')).toEqual([])

    await client.shipOrder(first, { ...shop.units(1), trackingNumber: 'A1' })
    const rows: Row[] = parse(await client.downloadShipments(), { bom: true, columns: true })
    expect(rows.map(({ Order }) => Number(Order))).toEqual(ids)
    expect(rows[0]).toMatchObject({
      Name: "'=cmd|calc",
      'Address 1': "1;'=2+3",
      'Postal code': "'07743",
      Parcel: '2',
      Units: `2 x ${shop.itemId}`,
    })
    const plain = await client.downloadShipments({ plain: true })
    expect(parse(plain, { columns: true })[0]).toEqual({ ...rows[0], 'Postal code': '07743' })
    const tracked = Buffer.from(plain.replace(/^(\d+),,/gm, '$1,DHL,00340434161094$1'))
    const fromPlain = await client.uploadShipments(tracked, { dryRun: true })
    expect(outcomesOf(fromPlain)).toEqual(Array(4).fill('shipped'))
    await shopper.client.cancelOrder(ids[3] ?? 0, shop.units(1))
    // The last rows are on a second page.
    const withNumbers = (numbers: readonly string[]): Buffer => {
      const blank = { ...rows[0], Order: String(foreign.id) }
      const all = [...rows, blank].map((row, at) => ({
        ...row,
        'Tracking number': numbers[at] ?? '',
      }))
      return fileOf([...all.slice(0, 2), ...Array(98).fill(blank), ...all.slice(2)])
    }
    const upload = async (file: Buffer, dryRun = false) =>
      (await client.uploadShipments(file, { dryRun })).filter(
        ({ outcome }) => outcome !== 'skipped',
      )
    const file = withNumbers(['0034', '0034', '0034', 'D4', 'E5'])
    const planned = await upload(file, true)
    expect(outcomesOf(planned)).toEqual(['shipped', 'shipped', 'shipped', 'refused', 'refused'])
    expect(planned.map(({ warnings }) => warnings.length)).toEqual([0, 1, 1, 0, 0])
    expect(await shop.orders('?state=shipped')).toEqual([])

    const all = (await Promise.all([upload(file), upload(file), upload(file)])).flat()
    expect(outcomesOf(all).sort().join()).toMatch(/^(refused,){6}(shipped,){3}(unchanged,?){6}$/)
    const changed = await upload(withNumbers(['0034', '0034', 'C3']))
    expect(outcomesOf(changed)).toEqual(['unchanged', 'unchanged', 'corrected'])
    expect(outcomesOf(await upload(file)).slice(0, 3)).toEqual(Array(3).fill('unchanged'))
    const numbers = (await shop.orders('?sort=oldest')).map(({ shipments }) =>
      shipments.map(({ trackingNumber }) => trackingNumber),
    )
    expect(numbers).toEqual([['A1', '0034'], ['0034'], ['C3'], []])
    expect((await foreign.shop.orders())[0]?.shipments).toEqual([])
  })

  it('a spoilt tracking number never replaces the whole one, which repairs it [J19]', async () => {
    const { shop, shopper, id: first } = await ordered(market(), { units: 1 })
    await shopper.add(shop, 1)
    await shopper.deliverTo(inUs)
    await shopper.buy()
    const [newest] = await shop.orders()
    const ids = [first, newest?.id ?? 0]
    const upload = (numbers: readonly string[]) => {
      const rows = numbers.map((Tracking, at) => ({ Order: `${ids[at]}`, Tracking, Label: 'ok' }))
      return shop.client.uploadShipmentFile(fileOf(rows))
    }
    const outcomesFor = async (numbers: readonly string[]) =>
      outcomesOf((await upload(numbers)).results)
    const parcels = async () => (await shop.orders('?sort=oldest')).flatMap((one) => one.shipments)
    const whole = ['05204816325511', '4005204816325517']
    const spoilt = ['5204816325511', '4005204816325510']

    expect(await outcomesFor(['0', 'ships 9 Feb'])).toEqual(['refused', 'refused'])
    expect(await parcels()).toEqual([])
    const pasted = [{ orderId: first, trackingNumber: '2/9/2027' }]
    expect(await shop.client.shipOrders(pasted, { dryRun: true })).toMatchObject([
      { warnings: [expect.stringContaining('looks like a date')] },
    ])
    expect(await upload(spoilt)).toMatchObject({
      results: [
        { outcome: 'shipped', warnings: [] },
        { outcome: 'shipped', warnings: [expect.stringContaining('after the 15th')] },
      ],
      ignoredColumns: ['Label'],
    })
    expect(await outcomesFor(whole)).toEqual(['corrected', 'corrected'])
    expect((await upload(spoilt)).results).toMatchObject(
      whole.map((one) => ({ outcome: 'unchanged', warnings: [expect.stringContaining(one)] })),
    )

    await shop.client.correctShipment({ orderId: first, number: 1 }, { trackingNumber: spoilt[0] })
    expect(await outcomesFor(whole)).toEqual(['corrected', 'unchanged'])
    expect(await outcomesFor(whole)).toEqual(['unchanged', 'unchanged'])
    // The buyer gets a mail for each former number.
    expect((await parcels()).map((one) => [one.trackingNumber, one.former?.length])).toEqual([
      [whole[0], 3],
      [whole[1], 1],
    ])
  })

  it('of requests for a part of an order at the same time, one ships it [J19]', async () => {
    const { shop, id: orderId } = await ordered(market(), { units: 5 })
    const ship = (trackingNumber: string) =>
      shop.client.shipOrders([{ orderId, ...shop.units(1), trackingNumber }])
    const results = (await Promise.all(['A1', 'B2', 'C3'].map(ship))).flat()
    expect(outcomesOf(results).sort()).toEqual(['refused', 'refused', 'shipped'])
    expect((await shop.client.getOrder(orderId)).lines).toMatchObject([{ shipped: 1 }])
  })
}
