import { expect, it } from 'vitest'
import { addressLines } from './address.ts'

it.each([
  ['JP', '千代田区', '東京都', '100|東京都 千代田区|1-1|Ada|Japan'],
  ['CN', '深圳市', '广东省', '100|广东省 深圳市|1-1|Ada|China'],
  ['KR', '종로구', '서울', '서울 종로구|1-1|Ada|100|South Korea'],
  ['JP', 'Chiyoda', 'Tokyo', 'Ada|1-1|Chiyoda Tokyo 100|Japan'],
  ['DE', 'Bonn', undefined, 'Ada|1-1|100 Bonn|Germany'],
])(
  'an address in %s, %s has the order of its country and script',
  (country, city, region, lines) => {
    const address = { name: 'Ada', line1: '1-1', city, region, postalCode: '100', country }
    expect(addressLines(address).join('|')).toBe(lines)
  },
)
