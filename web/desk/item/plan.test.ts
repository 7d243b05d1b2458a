/** What a seller has typed outlasts a change of the options. */
import { expect, it } from 'vitest'
import { type Draft, emptyDraft } from './draft.ts'
import { emptyPlan, type Plan, type Row, rowKey, variantDrafts, withOptions } from './plan.ts'

type Form = { readonly plan: Plan; readonly draft: Draft }

const codes = ['sku', 'barcode'] as const
const juice: Form = {
  plan: emptyPlan,
  draft: { ...emptyDraft, price: '3', sku: 'JUICE', barcode: '036000291452' },
}

/** Adds an option, and types its values letter by letter. */
function adding(before: Form, values: string): Form {
  let form = before
  for (let length = 0; length <= values.length; length++) {
    const option = { name: 'Option', values: values.slice(0, length) }
    form = withOptions(form, [...before.plan.options, option], codes)
  }
  return form
}

const removing = (form: Form, place: number): Form =>
  withOptions(form, form.plan.options.toSpliced(place, 1), codes)

function typing({ plan, draft }: Form, value: string, row: Row): Form {
  const key = rowKey([{ name: '', value }])
  return { draft, plan: { ...plan, rows: { ...plan.rows, [key]: { ...plan.rows[key], ...row } } } }
}

const variants = ({ plan, draft }: Form): string[] =>
  variantDrafts(draft, plan, codes).map(({ options, price, sku, barcode }) =>
    [options.map(({ value }) => value).join('/'), price, sku, barcode].join(' ').trim(),
  )

it('the first variant has the codes of the item', () => {
  expect(variants(adding(juice, '0,5 l, 1,5 l'))).toEqual(['0,5 l 3 JUICE 036000291452', '1,5 l 3'])
})

it('rows follow their variants when an option is added or removed', () => {
  const sized = typing(adding(juice, 'S, M'), 'M', { price: '4', sku: 'BIG' })
  const both = adding(sized, 'Red, Green')
  expect(variants(both)).toEqual([
    'S/Red 3 JUICE 036000291452',
    'S/Green 3',
    'M/Red 4 BIG',
    'M/Green 3',
  ])
  expect(variants(removing(both, 1))).toEqual(variants(sized))
})

it('a row stays when its value is corrected, and goes to no other when it is deleted', () => {
  const sized = typing(adding(juice, 'S, M, L'), 'M', { sku: 'MID' })
  const retyped = (values: string) => variants(withOptions(sized, [{ name: '', values }], codes))
  expect(retyped('S, Medium, L')[1]).toBe('Medium 3 MID')
  expect(retyped('S, L')[1]).toBe('L 3')
})

it('the item gets the first row when the last option is removed', () => {
  const sized = typing(adding(juice, 'S, M'), 'S', { price: '2', quantity: '', sku: 'SMALL' })
  expect(removing(sized, 0).draft).toEqual({ ...juice.draft, price: '2', sku: 'SMALL' })
  expect(removing(adding(juice, ''), 0)).toEqual(juice)
})
