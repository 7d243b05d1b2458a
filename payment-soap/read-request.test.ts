import { fileURLToPath } from 'node:url'
import * as fc from 'fast-check'
import { createClientAsync } from 'soap'
import { describe, expect, it } from 'vitest'
import { AppError } from '../common/errors.ts'
import {
  answerXml,
  escapeXml,
  type Fault,
  faultOf,
  faultXml,
  PAYMENT_NAMESPACE,
  requestFields,
  requestXml,
  SoapFault,
} from './envelope.ts'
import { readRequest } from './read-request.ts'
import { parseXml, type XmlElement } from './xml-tree.ts'

const envelope = (body: string, header = ''): string =>
  `<s:Envelope xmlns:s="http://schemas.xmlsoap.org/soap/envelope/"
    xmlns:xsi="http://www.w3.org/2001/XMLSchema-instance" xmlns:p="${PAYMENT_NAMESPACE}"
    >${header}<s:Body>${body}</s:Body></s:Envelope>`
const get = (inside: string, attributes = ''): string =>
  envelope(`<p:GetPayment ${attributes}>${inside}</p:GetPayment>`)
const reference = '<p:reference>p1</p:reference>'

const isRefusal = (error: unknown): boolean =>
  error instanceof SoapFault || (error instanceof AppError && error.code === 'INVALID_ARGUMENT')

function refusal(xml: string, action?: string): Fault {
  try {
    readRequest(xml, action)
  } catch (error) {
    if (isRefusal(error)) return faultOf(error)
    throw error
  }
  return expect.unreachable('it should have been refused')
}
const problems = (xml: string): string[] =>
  (refusal(xml).problems ?? []).map(({ path, message }) => `${path} ${message}`)

describe('a request', () => {
  it('is the operation and its fields', () => {
    expect(readRequest(get(reference), undefined)).toEqual({
      operation: 'GetPayment',
      fields: { reference: 'p1' },
    })
  })

  it.each([
    ['comments and white space', get(`\n <!-- a --> ${reference}\n`)],
    ['CDATA and character references', get('<p:reference>&#112;<![CDATA[1]]></p:reference>')],
    [
      'the namespace as the default one',
      envelope(`<GetPayment xmlns="${PAYMENT_NAMESPACE}"><reference>p1</reference></GetPayment>`),
    ],
    ['an XML declaration', `<?xml version="1.0" encoding="UTF-8"?>\n${get(reference)}`],
    ['attributes of XML Schema', get('<p:reference xsi:nil="false">p1</p:reference>')],
    [
      'headers that need not be understood',
      envelope(`<p:GetPayment>${reference}</p:GetPayment>`, '<s:Header><a xmlns="x"/></s:Header>'),
    ],
    [
      'headers that are for others',
      envelope(
        `<p:GetPayment>${reference}</p:GetPayment>`,
        '<s:Header><a xmlns="x" s:actor="urn:b" s:mustUnderstand="1"/></s:Header>',
      ),
    ],
  ])('may have %s', (_what, xml) => {
    expect(readRequest(xml, '""').fields).toEqual({ reference: 'p1' })
  })

  it('must match its SOAPAction, if there is one', () => {
    const action = `${PAYMENT_NAMESPACE}/GetPayment`
    for (const right of [undefined, '', '""', action, `"${action}"`]) {
      expect(readRequest(get(reference), right).operation).toBe('GetPayment')
    }
    const wrong = refusal(get(reference), `"${PAYMENT_NAMESPACE}/VoidPayment"`)
    expect(wrong).toMatchObject({ code: 'Client', text: expect.stringContaining(action) })
  })

  it.each([
    [
      'an unknown element',
      get(`${reference}<p:colour>red</p:colour>`),
      ['colour is not an element of GetPayment'],
    ],
    ['an element twice', get(reference + reference), ['reference occurs twice']],
    ['an element missing', get(''), ['reference is missing']],
    [
      'an element of no namespace',
      get('<reference>p1</reference>'),
      [`reference must be in the namespace ${PAYMENT_NAMESPACE}`],
    ],
    [
      'elements in a text',
      get('<p:reference><b xmlns="x"/></p:reference>'),
      ['reference must contain only text'],
    ],
    ['xsi:nil', get('<p:reference xsi:nil="true"/>'), ['reference must not be nil']],
    [
      'an attribute',
      get('<p:reference id="1">p1</p:reference>'),
      ['reference takes no attributes'],
    ],
    ['an attribute of the operation', get(reference, 'id="1"'), ['GetPayment takes no attributes']],
    ['text between elements', get(`p1${reference}`), ['GetPayment must contain only elements']],
  ])('with %s is refused, and the fault names the field', (_what, xml, expected) => {
    expect(problems(xml)).toEqual(expected)
  })

  it('is refused with all problems at once, including the order of elements', () => {
    const names = ['name', 'reference', 'number', 'amount', 'currency', 'colour']
    const inside = names.map((name) => `<p:${name}>1</p:${name}>`).join('')
    expect(problems(envelope(`<p:ProcessPayment>${inside}</p:ProcessPayment>`))).toEqual([
      'reference must come before name',
      'colour is not an element of ProcessPayment',
      'expiration is missing',
      'securityCode is missing',
    ])
  })
})

describe('an envelope', () => {
  it.each([
    ['nothing', '', 'empty'],
    ['no XML', 'hello', 'not well-formed'],
    ['half of it', '<a><b></a>', 'not well-formed'],
    ['a prefix that nobody declared', '<s:Envelope/>', 'not well-formed'],
    ['another root', '<a/>', 'must be a SOAP Envelope'],
    ['two roots', '<a/><b/>', 'more than one root'],
    ['an empty Body', envelope(''), 'exactly one element'],
    ['two operations', envelope('<p:GetPayment/><p:GetPayment/>'), 'exactly one element'],
    ['an unknown operation', envelope('<p:Refund/>'), 'There is no operation Refund, only'],
    ['an operation of another namespace', envelope('<GetPayment/>'), 'must be in the namespace'],
    [
      'an operation that every object has',
      envelope('<p:constructor/>'),
      'no operation constructor',
    ],
    [
      'an element after the Body',
      envelope('<p:GetPayment/>').replace('</s:Env', '<a/></s:Env'),
      'nothing else',
    ],
    [
      'a document type',
      `<!DOCTYPE a [<!ENTITY b SYSTEM "file:///etc/passwd">]>${get('<p:reference>&b;</p:reference>')}`,
      'DOCTYPE',
    ],
    ['an undeclared entity', get('<p:reference>&b;</p:reference>'), 'not well-formed'],
    ['a processing instruction', `<?php 1 ?>${get(reference)}`, 'Processing instructions'],
    ['deep nesting', '<a>'.repeat(17) + '</a>'.repeat(17), 'more than 16 deep'],
    ['too many elements', `<a>${'<b/>'.repeat(256)}</a>`, 'more than 256'],
  ])('with %s is refused', (_what, xml, text) => {
    expect(refusal(xml)).toMatchObject({ code: 'Client', text: expect.stringContaining(text) })
  })

  it('of SOAP 1.2 is refused as the wrong version', () => {
    const xml = get(reference).replaceAll(
      'http://schemas.xmlsoap.org/soap/envelope/',
      'http://www.w3.org/2003/05/soap-envelope',
    )
    expect(refusal(xml).code).toBe('VersionMismatch')
  })

  it('with a header that must be understood is refused', () => {
    const header = '<s:Header><Security xmlns="x" s:mustUnderstand="1"/></s:Header>'
    const xml = envelope(`<p:GetPayment>${reference}</p:GetPayment>`, header)
    expect(refusal(xml)).toMatchObject({
      code: 'MustUnderstand',
      text: expect.stringContaining('header Security'),
    })
  })

  it('with any content is either read or refused', async () => {
    const sound = `<?xml version="1.0"?>${get(reference)}`
    const pieces = fc.oneof(
      fc.constantFrom(
        '<',
        '>',
        '&',
        '&#0;',
        '&amp;',
        ']]>',
        '<![CDATA[',
        '<!--',
        '<!DOCTYPE a>',
        '</s:Body>',
      ),
      fc.constantFrom(...sound.split(/(?=<)/)),
      fc.string({ unit: 'binary', maxLength: 8 }),
    )
    const spoiled = fc
      .tuple(fc.nat(sound.length), fc.nat(sound.length), fc.array(pieces, { maxLength: 4 }))
      .map(([from, to, put]) => sound.slice(0, from) + put.join('') + sound.slice(to))
    await fc.assert(
      fc.property(spoiled, (xml) => {
        try {
          expect(readRequest(xml, undefined)).toMatchObject({ operation: expect.any(String) })
        } catch (error) {
          if (!isRefusal(error)) throw error
        }
      }),
      { numRuns: 3_000 },
    )
  })

  it('is refused without repeating any of its values', () => {
    const secret = '4242424242424242'
    const wrong = `<p:ProcessPayment><p:number>${secret}</p:number><p:reference a="${secret}">${secret}</p:reference></p:ProcessPayment>`
    for (const xml of [envelope(wrong), envelope(wrong).slice(0, -20), `${secret}${wrong}`]) {
      expect(JSON.stringify(refusal(xml))).not.toContain('4242')
    }
  })
})

describe('any text that XML can carry', () => {
  const markup = ['<![CDATA[', ']]>', '&#65;', '&amp;', '&', '<', '"', "'", '<!--', '<?xml ?>']
  const text = fc
    .array(
      fc.oneof(
        fc.constantFrom(...markup, ' ', '\t', '\r\n', '\r', '\n', '\u2028', '\u00a0'),
        fc.string({ unit: 'binary', maxLength: 4 }),
      ),
      { maxLength: 6 },
    )
    .map((parts) => parts.join('').replace(/(?![\t\n\r])[\p{Cc}\ufffe\uffff]/gu, ''))
  const check = (arrives: (sent: string) => unknown) =>
    fc.assert(
      fc.property(text, (sent) => {
        expect(arrives(sent)).toBe(sent)
      }),
      { numRuns: 1_000 },
    )

  it('arrives unchanged in a request', async () => {
    const fields = { number: 1, expiration: 2, securityCode: 3, amount: 4, currency: 5 }
    await check((name) => {
      const xml = requestXml('ProcessPayment', { reference: 'r', name, ...fields })
      const message = readRequest(envelope(xml), undefined)
      return message.operation === 'ProcessPayment' && message.fields.name
    })
  })

  it('arrives unchanged in an answer, a fault and an attribute', async () => {
    const textAt = (xml: string, ...path: string[]): string | undefined => {
      let found: XmlElement | undefined = parseXml(xml)
      for (const name of ['Body', ...path]) {
        found = found?.children.find((child) => child.name === name)
      }
      return found?.text
    }
    await check((reference) => {
      const xml = answerXml('GetPayment', { reference })
      return textAt(xml, 'GetPaymentResponse', 'payment', 'reference')
    })
    await check((text) => textAt(faultXml({ code: 'Client', text }), 'Fault', 'faultstring'))
    await check((sent) => parseXml(`<a b="${escapeXml(sent)}"/>`).attributes[0]?.value)
  })

  it('is replaced where XML cannot carry it', () => {
    const { text: shown } = parseXml(`<a>${escapeXml('a\u0000\u001b\ufffe\ud800b')}</a>`)
    expect(shown).toBe(`a${'\ufffd'.repeat(4)}b`)
  })
})

it('the WSDL and the code have the same operations and elements', async () => {
  const wsdl = fileURLToPath(new URL('payment.wsdl', import.meta.url))
  const client = await createClientAsync(wsdl)
  const { PaymentPort: port } = client.describe().PaymentService
  const inputs = Object.entries<{ input: Record<string, string> }>(port).map(
    ([operation, { input }]) => [
      operation,
      Object.keys(input).filter((key) => !/^(targetNSAlias|targetNamespace)$/.test(key)),
    ],
  )
  expect(Object.fromEntries(inputs)).toEqual(requestFields)
})
