/**
 * The OpenAPI documents list exactly the error codes that each operation can return. The test
 * calls each operation once for every error of every rpc that it uses.
 */
import { readdirSync, readFileSync } from 'node:fs'
import { join } from 'node:path'
import { afterAll, beforeAll, describe, expect, it } from 'vitest'
import { AppError, type ErrorCode, errorTable, isErrorCode } from '../../common/errors.ts'
import { customersCalls } from '../../db-customers/calls.ts'
import { services } from '../../db-products/calls.ts'
import { assetPath } from '../../platform/assets.ts'
import type { Calls } from '../../replication/replica/declarations.ts'
import { type ApiDocument, codesOf, operationsOf, type PlacedOperation } from './document.ts'
import { exampleCall, withWrongCode } from './examples.ts'
import { neverToClients, purchaseFailures, refusalsOf } from './refusals.ts'
import { openStage, type Stage } from './stage.ts'

let stage: Stage
let documents: Readonly<Record<'seller' | 'buyer', ApiDocument>>

beforeAll(async () => {
  stage = await openStage()
  documents = { seller: await stage.document('seller'), buyer: await stage.document('buyer') }
})
afterAll(() => stage.close())

function documentedCodes({ operation }: PlacedOperation): Set<string> {
  return new Set(Object.values(operation.responses).flatMap((one) => codesOf(one) ?? []))
}

/** Errors that any request can get. The end-to-end tests produce them for every operation. */
const common: readonly ErrorCode[] = [
  'INVALID_ARGUMENT',
  'MALFORMED_BODY',
  'BODY_TOO_LARGE',
  'UNSUPPORTED_MEDIA_TYPE',
  'RATE_LIMITED',
  'OVERLOADED',
  'UNAVAILABLE',
  'DEADLINE_EXCEEDED',
]

/** The codes that the operation returns when its rpcs fail or find nothing. */
async function possibleCodes(
  role: 'seller' | 'buyer',
  placed: PlacedOperation,
): Promise<Set<string>> {
  const call = exampleCall(placed, documents[role])
  const outcomes = new Set<string | undefined>()
  for (const called of await stage.rpcsOf(role, call)) {
    for (const code of refusalsOf(called)) {
      const failure = { rpc: called.rpc, refuses: new AppError(code) }
      outcomes.add(await stage.codeWhen(role, call, failure))
      if (called.rpc.startsWith('openPurchase') && code === 'PURCHASE_IN_PROGRESS') {
        const refuses = new AppError(code, { details: { completed: true } })
        outcomes.add(await stage.codeWhen(role, call, { ...failure, refuses }))
      }
      if (code !== 'OUT_OF_STOCK') continue
      outcomes.add(await stage.codeWhen(role, call, { ...failure, isUnreachable: true }))
    }
  }
  outcomes.add(await stage.codeWhen(role, { ...call, token: undefined }, {}))
  outcomes.add(await stage.codeWhen(role, withWrongCode(call) ?? call, {}))
  const isUnreachable = placed.id === 'askForCode'
  outcomes.add(await stage.codeWhen(role, call, { isUnreachable }))
  outcomes.add(await stage.codeWhen(role, call, { nothingFound: true }))
  outcomes.add(await stage.codeWhen(role, call, { isSuspended: true }))
  outcomes.add(await stage.codeWhen(role, call, { hasBalance: true }))
  outcomes.add(await stage.codeWhen(role, call, { isOrderAtPartner: role === 'buyer' }))
  for (const fails of purchaseFailures) outcomes.add(await stage.codeWhen(role, call, { fails }))
  return new Set([...outcomes].filter((code) => code !== undefined))
}

describe.each(['seller', 'buyer'] as const)('the document for the %s', (role) => {
  it('lists the error codes that each operation can return', async () => {
    const operations = operationsOf(documents[role])
    expect(operations.length).toBeGreaterThan(10)
    for (const placed of operations) {
      const own = (codes: ReadonlySet<string>) =>
        [...codes].filter((code) => !common.includes(code as ErrorCode)).sort()
      const possible = own(await possibleCodes(role, placed))
      expect([placed.id, own(documentedCodes(placed))]).toEqual([placed.id, possible])
      for (const code of common) expect(documentedCodes(placed)).toContain(code)
    }
  })
})

/** Every error code in the sources of a group. */
function codesInSources(folder: string): Set<string> {
  const root = assetPath(folder)
  const sources = readdirSync(root, { recursive: true, encoding: 'utf8' }).filter(
    (name) => name.endsWith('.ts') && !name.endsWith('.test.ts') && !name.startsWith('gen'),
  )
  const texts = sources.map((name) => readFileSync(join(root, name), 'utf8'))
  const literals = texts.flatMap((text) => [...text.matchAll(/'([A-Z][A-Z_]+)'/g)])
  return new Set(literals.map(([, code = '']) => code).filter(isErrorCode))
}

describe('the refusals', () => {
  it.each<[string, readonly Calls[], readonly ErrorCode[]]>([
    // It records these as the reason why a purchase has failed.
    [
      'db-customers',
      [customersCalls],
      ['PAYMENT_DECLINED', 'PURCHASE_REFUSED', 'PURCHASE_CANCELLED', 'PURCHASE_EXPIRED'],
    ],
    // The shape of a price gives the first, and the search index gets the second from the feed.
    // The portals' side of an order in several groups gives the third.
    ['db-products', services, ['CURRENCY_MISMATCH', 'CURSOR_EXPIRED', 'UNAVAILABLE']],
  ])('in the sources of %s are all declared', (folder, tables, others) => {
    const calls = tables.flatMap((table) => Object.values(table))
    const declared = calls.flatMap(({ refusals = [] }) => refusals)
    const known = new Set<string>([...declared, ...others, 'INVALID_ARGUMENT', 'OVERLOADED'])
    expect([...codesInSources(folder)].filter((code) => !known.has(code))).toEqual([])
  })

  it('are all documented, except those that never reach a client', () => {
    const documented = new Set(
      [...operationsOf(documents.seller), ...operationsOf(documents.buyer)].flatMap((placed) => [
        ...documentedCodes(placed),
      ]),
    )
    const undocumented = Object.keys(errorTable).filter((code) => !documented.has(code))
    expect(undocumented.sort()).toEqual(Object.keys(neverToClients).sort())
  })
})
