/** The commands for drafts and holidays, with a server whose answers are prepared. */
import { expect, it } from 'vitest'
import {
  type Answers,
  categories,
  commandLine,
  mug,
  shirt,
} from '../../../roles/testing/command-line.ts'
import { runCli } from '../../cli.ts'

const seller = (answers: Answers) => commandLine('seller', runCli, answers)
const writes = (sent: readonly { body?: unknown }[]) => sent.filter(({ body }) => body)
const edited = (count: number) => ({
  'POST /v1/items/edits': { results: Array(count).fill({ status: 'edited' }) },
})

it('takes a whole listing off sale, and nothing if an id is wrong', async () => {
  const { run, sent } = await seller({ 'GET /v1/items/2-1': shirt, ...edited(2) })
  expect((await run('unpublish 2-1 2-9')).code).not.toBe(0)
  expect(writes(sent)).toEqual([])
  expect((await run('unpublish 2-1 --whole-listing')).said).toContain('2-1, 2-2 are off sale.')
  const edits = ['2-1', '2-2'].map((id) => ({ id, isDraft: true }))
  expect(writes(sent)).toMatchObject([{ body: { edits } }])
})

it('says what still keeps a published item from buyers', async () => {
  const { run } = await seller({
    'GET /v1/items/2-1': { ...mug, hidden: { by: 'item', reason: 'A forgery.' } },
    'GET /v1/holiday': { holiday: { note: '' } },
    ...edited(1),
  })
  const { said } = await run('publish 2-1')
  expect(said).toContain('! 2-1 is still hidden by the marketplace: A forgery.')
  expect(said).toContain('! Your shop is on holiday')
})

it('all variants of a new draft are drafts, and so is one that joins a draft', async () => {
  const draft = { ...shirt, handle: 'shirt', isDraft: true }
  const { run, sent } = await seller({
    ...categories,
    'POST /v1/items': draft,
    'GET /v1/items/2-1': draft,
    'POST /v1/items/batch': { results: [{ status: 'created', id: '2-2' }] },
  })
  const { said } = await run('put Shirt --category 2 --price 12 --option Size=S,M --draft')
  expect(said).toContain('publish 2-1 2-2')
  await run('add-variant 2-1 --option Size=XL')
  const isDraft = true
  expect(writes(sent).map(({ body }) => body)).toMatchObject([
    { isDraft },
    { items: [{ isDraft }] },
    { isDraft },
  ])
})
