/** The payment service as a process, called by a SOAP client that is not ours. */
import { mkdtemp, rm } from 'node:fs/promises'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { beforeAll, describe, expect, it } from 'vitest'
import { type PaymentProcess, startPayment } from '../../integration/services/payment-process.ts'
import { need, needs } from '../../../platform/testing/needs.ts'
import { pythonWithZeep, takeSteps, type ZeepResult, type ZeepStep } from './zeep.ts'

const apiKey = 'a key for tests only'
/** A valid number that is not a test card, so chance decides. */
const ordinaryCard = '4111111111111111'
let payment: PaymentProcess

beforeAll(async () => {
  const folder = await mkdtemp(join(tmpdir(), 'agora-zeep-'))
  payment = await startPayment(folder, { PAYMENT_API_KEY: apiKey, PAYMENT_APPROVAL_RATE: '0' })
  return async () => {
    await payment.kill()
    await rm(folder, { recursive: true, force: true })
  }
})

const card = {
  name: 'Ada <&> Lovelace',
  number: '4242424242424242',
  expiration: '12/49',
  securityCode: '737',
}
const charge = (reference: string, change: Record<string, string | number> = {}): ZeepStep => ({
  operation: 'ProcessPayment',
  arguments: { reference, ...card, amount: 1999, currency: 'USD', ...change },
})
const lookUp = (reference: string): ZeepStep => ({
  operation: 'GetPayment',
  arguments: { reference },
})
const reverse = (reference: string): ZeepStep => ({
  operation: 'VoidPayment',
  arguments: { reference },
})
const zeep = (...steps: ZeepStep[]): ZeepResult[] =>
  takeSteps(payment.url, steps, { 'X-Api-Key': apiKey })
const problemsOf = ({ fault }: ZeepResult): string[] =>
  (fault?.problems ?? []).map(([path, message]) => `${path} ${message}`)

const needsZeep = needs(need('Python with zeep', pythonWithZeep !== undefined))

describe('zeep, which knows only the WSDL', needsZeep, () => {
  it('charges, looks up, voids, and gets the first answer to a repeat [Y1, Y4, Y5]', () => {
    const answers = zeep(
      charge('z1'),
      lookUp('z1'),
      charge('z1', { number: '4000000000000002', amount: 5 }),
      reverse('z1'),
      charge('z1'),
      lookUp('z2'),
      reverse('z2'),
      charge('z2'),
    )
    const paid = {
      reference: 'z1',
      status: 'APPROVED',
      reason: null,
      authorizationId: expect.stringMatching(/^[0-9a-f]{16}$/),
      amount: 1999,
      currency: 'USD',
      last4: '4242',
      refunded: null,
    }
    expect(answers.slice(0, 3)).toEqual([{ answer: paid }, { answer: paid }, { answer: paid }])
    expect(answers.slice(3).map(({ answer }) => [answer?.reference, answer?.status])).toEqual([
      ['z1', 'VOIDED'],
      ['z1', 'VOIDED'],
      ['z2', 'UNKNOWN'],
      ['z2', 'VOIDED'],
      ['z2', 'VOIDED'],
    ])
  })

  it('gets the documented answer for each test card [Y2]', () => {
    const expected = {
      '4242424242424242': 'APPROVED',
      '5555555555554444': 'APPROVED',
      '4000000000001000': 'APPROVED',
      '4000000000000002': 'CARD_DECLINED',
      '4000000000009995': 'INSUFFICIENT_FUNDS',
      '4000000000000069': 'EXPIRED_CARD',
      '4000000000000127': 'INCORRECT_SECURITY_CODE',
      '4000000000000119': 'PROCESSING_ERROR',
      [ordinaryCard]: 'CARD_DECLINED',
    }
    const steps = Object.keys(expected).map((number) => charge(`card-${number}`, { number }))
    const seen = zeep(...steps).map(({ answer }) => answer?.reason ?? answer?.status)
    expect(seen).toEqual(Object.values(expected))
  })

  it('gets no answer for one card, which is charged; a repeat is answered [Y2]', () => {
    const silent = charge('s1', { number: '4000000000002008' })
    const [lost, found, repeat] = zeep({ ...silent, timeoutSeconds: 0.3 }, lookUp('s1'), silent)
    expect(lost).toEqual({ noAnswer: true })
    expect(found?.answer).toMatchObject({ status: 'APPROVED', last4: '2008' })
    expect(repeat).toEqual(found)
  })

  it('gets a fault that names each bad field, and nothing is charged [Y1, Y6]', () => {
    const [bad, unknown, missing, misplaced, doctype, afterwards] = zeep(
      charge('f1', {
        name: '',
        number: '4242424242424241',
        expiration: '13/49',
        securityCode: '12',
        amount: 0,
        currency: 'EUR',
      }),
      { ...charge('f1'), append: { colour: 'red' } },
      { ...charge('f1'), remove: ['number', 'amount'] },
      { ...charge('f1'), remove: ['name'], append: { name: 'Ada' } },
      { ...charge('f1'), doctype: true },
      lookUp('f1'),
    ) as [ZeepResult, ZeepResult, ZeepResult, ZeepResult, ZeepResult, ZeepResult]
    expect(problemsOf(bad)).toEqual([
      'name must be 1 to 64 characters',
      'number is not a card number (check the digits)',
      'expiration must be MM/YY',
      'securityCode must be 3 or 4 digits',
      'amount must be a whole number from 1 to 1000000000000',
      'currency must be USD',
    ])
    expect(bad.fault).toMatchObject({
      code: 'soap:Client',
      httpStatus: 500,
      text: problemsOf(bad).join('; '),
    })
    expect(problemsOf(unknown)).toEqual(['colour is not an element of ProcessPayment'])
    expect(problemsOf(missing)).toEqual(['number is missing', 'amount is missing'])
    expect(problemsOf(misplaced)).toEqual(['name must come before currency'])
    expect(doctype.fault).toMatchObject({
      code: 'soap:Client',
      text: expect.stringContaining('DOCTYPE'),
    })
    expect(afterwards.answer?.status).toBe('UNKNOWN')
  })

  it('cannot omit an element of the WSDL, or add one [Y1]', () => {
    const { name: _, ...withoutName } = charge('c1').arguments
    const [missing, unknown] = zeep(
      { operation: 'ProcessPayment', arguments: withoutName },
      charge('c1', { colour: 'red' }),
    )
    expect(missing?.refusedByClient).toContain('Missing element name')
    expect(unknown?.refusedByClient).toContain('colour')
  })

  it('gets a fault when the key is missing, or the body too large [Y7]', () => {
    const [keyless] = takeSteps(payment.url, [lookUp('k1')])
    expect(keyless?.fault).toMatchObject({
      code: 'soap:Client.Authentication',
      text: 'The header X-Api-Key needs a valid key',
      httpStatus: 403,
    })
    const [large] = zeep(charge('k1', { name: 'x'.repeat(70_000) }))
    expect(large?.fault).toMatchObject({ code: 'soap:Client', httpStatus: 413 })
  })

  it('authorizes, captures and refunds [Y1]', () => {
    const money = { reference: 'z', amount: 1_500, currency: 'USD' }
    const results = zeep(
      { ...charge('z'), operation: 'AuthorizePayment' },
      { operation: 'CapturePayment', arguments: money },
      { operation: 'RefundPayment', arguments: { ...money, paymentReference: 'z', amount: 400 } },
      lookUp('z'),
    )
    expect(results.map(({ answer }) => answer)).toMatchObject([
      { status: 'AUTHORIZED', amount: 1_999 },
      { status: 'APPROVED', amount: 1_500 },
      { status: 'REFUNDED', amount: 400 },
      { status: 'APPROVED', refunded: 400 },
    ])
  })
})
