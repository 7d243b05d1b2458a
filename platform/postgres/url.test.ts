import { describe, expect, it } from 'vitest'
import { hostOf, hostUrls, withDatabase } from './url.ts'

const several = 'postgres://agora:p%40ss@db1, db2:5433,[::1]:5434/shop?sslmode=verify-full'

describe('a URL with several hosts', () => {
  it('becomes one for each host', () => {
    expect(hostUrls(several)).toEqual([
      'postgres://agora:p%40ss@db1/shop?sslmode=verify-full',
      'postgres://agora:p%40ss@db2:5433/shop?sslmode=verify-full',
      'postgres://agora:p%40ss@[::1]:5434/shop?sslmode=verify-full',
    ])
    expect(hostUrls(several).map(hostOf)).toEqual(['db1', 'db2:5433', '[::1]:5434'])
  })

  it('keeps a password with @ whole, and hidden', () => {
    const urls = hostUrls('postgres://agora:p@ss@db1,db2/shop')
    expect(urls[1]).toBe('postgres://agora:p@ss@db2/shop')
    expect(urls.map(hostOf)).toEqual(['db1', 'db2'])
  })

  it('stays as it is with one host, or with a socket', () => {
    for (const one of ['postgres://db1', 'postgresql://agora@/shop?host=/run/postgresql'])
      expect(hostUrls(one)).toEqual([one])
  })

  it('takes another database', () => {
    const products = (name: string) => `${name || 'agora'}_products`
    expect(withDatabase(several, products)).toContain('[::1]:5434/shop_products?sslmode=')
    expect(withDatabase('postgres://db1', products)).toBe('postgres://db1/agora_products')
    expect(withDatabase('postgres://db1/?ssl=1', products)).toBe(
      'postgres://db1/agora_products?ssl=1',
    )
  })
})
