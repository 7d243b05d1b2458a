import { describe, expect, it } from 'vitest'
import { parseUrl, withDatabase } from './url.ts'

const several = 'postgres://agora:p%40ss@db1, db2:5433,[::1]:5434/shop?sslmode=verify-full'
const parametersOf = (url: string) => Object.fromEntries(parseUrl(url).parameters)

describe('a URL', () => {
  it('may have several hosts', () => {
    expect(parametersOf(several)).toEqual({
      user: 'agora',
      password: 'p@ss',
      host: 'db1,db2,::1',
      port: ',5433,5434',
      sslmode: 'verify-full',
    })
  })

  it.each([
    ['p@ss', 'p@ss'],
    ['a:b,c&d=e+f', 'a:b,c&d=e+f'],
    ['50%off%', '50%off%'],
    ['Ab3%2FxY9%23%3F%25%C3%A4', 'Ab3/xY9#?%ä'],
  ])('may have the password %s', (written, password) => {
    const url = `postgres://agora:${written}@db1/shop`
    expect(parametersOf(url)).toEqual({ user: 'agora', password, host: 'db1' })
  })

  it.each([
    ...['Qx3/Zy9', '731/Zy9', '/Zy9', 'Qx3#Zy9', '731#Zy9', 'Qx3?Zy9', '731?Zy9', '731?Qx=Zy9'].map(
      (password) => `postgres://agora:${password}@db1/shop`,
    ),
    'postgres://agora:Qx@731/Zy9@db1/shop',
    'postgres://agora:Qx@Zy9?731@db1/shop?sslmode=require',
    'postgres://agora:Qx%ffZy9@db1/shop',
    'postgres://agora:Qx%00Zy9@db1/shop',
    'postgres://agora:Qx3Zy9/shop',
    'postgres://agora@db1/shop?password=Qx3&Zy9',
    'postgres://agora@db1/shop?password=Qx3&Zy9=731',
  ])('is refused without a part of its password: %s', (url) => {
    expect(() => parseUrl(url)).toThrow('percent-encoded')
    expect(() => parseUrl(url)).not.toThrow(/Qx|Zy9|731/)
  })

  it('is not written with keywords', () => {
    expect(() => parseUrl('host=db1 password=hunter2')).toThrow(
      'as in postgres://USER:PASSWORD@HOST',
    )
  })

  it('takes another database', () => {
    const products = (name: string) => `${name || 'agora'}_products`
    expect(withDatabase(several, products)).toBe(several.replace('shop', 'shop_products'))
    expect(withDatabase('postgres://db1', products)).toBe('postgres://db1/agora_products')
    expect(withDatabase('postgres://db1/?ssl=1&dbname=agora', products)).toBe(
      'postgres://db1/agora_products?ssl=1',
    )
  })
})
