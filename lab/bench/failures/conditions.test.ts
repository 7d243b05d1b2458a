import { expect, it } from 'vitest'
import { memberId } from '../../../common/member.ts'
import { type Layout, refuseImpossible } from './conditions.ts'

const three = [0, 1, 2].map((id) => ({ id: memberId(id), host: `db-${id}`, port: 6_000 }))
const smallest: Layout = {
  sellers: ['http://a:5000', 'http://b:5000'],
  buyers: ['http://a:5020', 'http://b:5020'],
  engines: { customers: 'replicas', products: 'replicas' },
  customerDbs: three,
  productGroups: [three],
}
const refuse = (differences: Partial<Layout>): void =>
  refuseImpossible(['servers', 'leader', 'customers'], { ...smallest, ...differences })

it('takes two servers of each role, and groups of three', () => {
  expect(() => refuse({})).not.toThrow()
})

it('says what a layout lacks, and what it can measure', () => {
  expect(() => refuse({ sellers: ['http://a:5000'] })).toThrow(
    '"two servers fail" needs 2 seller servers and 2 buyer servers, but this marketplace has 1 and 2.\n' +
      'Nobody was killed. To measure without that: --fail leader,customers',
  )
})

it.each<[Partial<Layout>, string]>([
  [{ productGroups: [three, three.slice(1)] }, '"the leader fails" needs 3 products replicas'],
  [{ customerDbs: three.slice(2) }, '"a customers replica fails" needs 3 customers replicas'],
  [{ engines: { customers: 'postgres', products: 'postgres' } }, 'their engine is postgres'],
])('refuses a group that would not survive: %#', (differences, reason) => {
  expect(() => refuse(differences)).toThrow(reason)
})
