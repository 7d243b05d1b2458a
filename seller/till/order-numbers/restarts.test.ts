import { describe, expect, it } from 'vitest'
import { daysIn } from './days.ts'
import { said, tillForEach } from './testing.ts'

const { nextDay, plan, sell, unclearIn } = tillForEach()

describe('numbers that begin anew [T18]', () => {
  const monday = '1,Pen,1 2,Ink,2 3,Pad,3'

  it('are told apart by a date, however it is written', () => {
    const header = 'Order,Date,SKU,Qty'
    sell('a', '1,2031-05-19T09:30,Pen,1', { header })
    const rows = '1,5/19/2031,Pen,1 1,5/20/2031,Pen,1 2,20.05.2031,Ink,2 2,,Pad,1'
    expect(sell('b', rows, { header })).toEqual(['1 Pen', '2 Ink + 1 Pad'])
    nextDay()
    expect(sell('c', rows, { header })).toEqual([])
  })

  it('are not assumed from a date that may be that of the download', () => {
    const header = 'order,date,sku,qty'
    sell('a', '1,2031-05-19,Pen,1 K7,2031-05-19,Ink,1', { header })
    expect(unclearIn('b', 'K7,2031-05-20,Ink,1 K8,2031-05-20,Pad,1', { header })).toEqual(['K7'])
    expect(said(plan('b', '1,2031-05-20,Pen,1', { header }))).toContain('but another date')
  })

  it('are not assumed from such a date because one order has been changed', () => {
    const header = 'order,date,sku,qty'
    sell('a', 'K7,2031-05-19,Pen,1 K8,2031-05-19,Ink,1', { header })
    const rows = 'K7,2031-05-20,Pen,1 K8,2031-05-20,Ink,2 K9,2031-05-20,Pad,1'
    expect(unclearIn('b', rows, { header })).toEqual(['K7', 'K8'])
  })

  it.each([
    ['4/5/2031', ['2031-04-05', '2031-05-04']],
    ['4.5.31 10:15', ['2031-05-04']],
    ['May 4, 2031', ['2031-05-04']],
    ['20310504', ['2031-05-04']],
    ['47972.5', ['2031-05-04']],
    ['Tuesday', undefined],
  ])('the date %s may mean %j', (cell, days) => {
    expect(daysIn(cell)).toEqual(days)
  })

  it.each([`${monday} 4,Ink,1`, '1,Pen,1', '1,Pen,1 4,Ink,1'])(
    'are asked about on a later day: %s',
    (rows) => {
      sell('a', monday)
      nextDay()
      expect(() => sell('b', rows)).toThrow(/Order 1 was sold with the same goods.*--again/s)
      expect(sell('b', rows, { again: true })).toHaveLength(rows.split(' ').length)
    },
  )

  it.each(['a', 'b'])('get a caution if the same file comes on a later day, as %s', (name) => {
    sell('a', monday)
    expect(said(plan(name, monday))).not.toContain('earlier day')
    nextDay()
    expect(said(plan(name, monday))).toContain('earlier day')
    expect(sell(name, monday)).toEqual([])
  })

  it('get advice that sells nothing twice, if the file has also grown', () => {
    sell('a', monday)
    nextDay()
    expect(said(plan('a', `${monday} 4,Pen,4`))).toContain('put only them into a new file')
    expect(sell('a', `${monday} 4,Pen,4`)).toEqual(['4 Pen'])
    expect(sell('b', monday, { again: true })).toHaveLength(3)
  })

  it('are asked about in a grown file or a copy, once the till has seen them begin anew', () => {
    sell('a', '1,Ink,9')
    sell('a', monday, { again: true })
    expect(unclearIn('a', `${monday} 4,Pen,4`)).toEqual([])
    nextDay()
    expect(sell('a', monday)).toEqual([])
    expect(unclearIn('b', monday)).toEqual(['1', '2', '3'])
    expect(unclearIn('a', `${monday} 4,Pen,4`)).toEqual(['1', '2', '3'])
    expect(sell('a', `${monday} 4,Pen,4`, { ifUnclear: 'sell' })).toHaveLength(4)
  })

  it.each([1, 501])('are sold from a small file for each day, counted from %i', (first) => {
    const days = ['Pen,1 Ink,1', 'Ink,1 Pad,1', 'Pad,1', 'Pen,3 Pen,1 Ink,2'].entries()
    for (const [day, goods] of days) {
      const rows = goods.split(' ').map((item, at) => `${first + at},${item}`)
      expect(sell(`day ${day}`, rows.join(' '))).toHaveLength(rows.length)
      nextDay()
    }
  })

  it('are sold from the files of two days in one go, but not from a corrected file', () => {
    sell('a', monday)
    expect(unclearIn('a', '1,Pen,2 2,Ink,4 3,Pad,6')).toHaveLength(3)
    expect(sell('b', '1,Ink,1 2,Pad,2 3,Pen,3')).toHaveLength(3)
  })

  it('are not assumed from an old download, or from a longer one of the latest day', () => {
    sell('a', `${monday} 4,Pen,4 5,Pen,5`)
    nextDay()
    sell('b', '1,Ink,1', { again: true })
    nextDay()
    const tuesday = '1,Ink,1 2,Pad,1 3,Pen,1 4,Ink,1 5,Pad,1'
    expect(unclearIn('c', tuesday)).toHaveLength(5)
    sell('c', tuesday, { again: true })
    nextDay()
    expect(unclearIn('d', `${monday} 4,Pen,4 5,Pen,5 6,Pen,6`)).toHaveLength(5)
  })

  it('are not suspected where the numbers go on from day to day', () => {
    sell('a', monday)
    nextDay()
    sell('b', '4,Pen,4')
    nextDay()
    expect(sell('c', `5,Pen,5 4,Pen,4 ${monday}`)).toEqual(['5 Pen'])
  })

  it('are sold if the rest of the file shows it, also after a crash', () => {
    sell('a', `${monday} 4,Pen,4`)
    const rows = '1,Ink,1 2,Ink,2 3,Pen,7 4,Pad,1'
    expect(unclearIn('b', rows)).toEqual(['1', '3', '4'])
    nextDay()
    expect(said(plan('b', rows))).toContain('begun anew')
    expect(sell('b', rows, { crashAfter: 1 })).toEqual(['1 Ink'])
    expect(sell('b', rows)).toEqual(['2 Ink', '7 Pen', '1 Pad'])
  })

  it.each([true, false])('are sold once with --again, across a crash (repeated: %s)', (again) => {
    const rows = '1,Pen,1 2,Ink,2 1,Pad,3 3,Pad,1'
    sell('a', rows)
    expect(sell('a', rows, { again: true, crashAfter: 1 })).toEqual(['1 Pen + 3 Pad'])
    expect(sell('a', rows, { again })).toEqual(['2 Ink', '1 Pad'])
  })

  it('are not taken for those of the count before, in a longer download', () => {
    sell('a', monday)
    sell('b', '1,Ink,1', { again: true })
    expect(unclearIn('c', '1,Ink,1 2,Ink,2')).toEqual(['2'])
    expect(sell('b', '1,Ink,1 2,Ink,2')).toEqual(['2 Ink'])
  })

  it('are asked about if the last appended order gets another row', () => {
    sell('a', monday)
    sell('a', `${monday} 1,Pad,4`)
    expect(unclearIn('a', `${monday} 1,Pad,4 1,Ink,5`)).toEqual(['1'])
  })

  it('are sold when they are appended, unless they only repeat the file', () => {
    sell('a', monday)
    expect(unclearIn('a', `${monday} ${monday}`)).toEqual(['1', '2', '3'])
    const rows = `${monday} 1,Pad,4 2,Ink,2 3,Pen,6`
    expect(said(plan('a', rows))).toContain('count as new: 1, 2, 3')
    expect(sell('a', rows, { crashAfter: 1 })).toEqual(['4 Pad'])
    expect(sell('a', rows)).toEqual(['2 Ink', '6 Pen'])
    expect(sell('a', rows)).toEqual([])
  })
})
