import { expect, it } from 'vitest'
import { emailAddress } from './email-address.ts'

it.each([
  ['\u00a0Ada+shop@Example.COM\n', 'Ada+shop@example.com'],
  ['ada@BÜCHER.example', 'ada@xn--bcher-kva.example'],
  ['anna@müller.de', 'anna@xn--mller-kva.de'],
  ['anna@mu\u0308ller.de', 'anna@xn--mller-kva.de'],
  ['anna@XN--MLLER-KVA.DE', 'anna@xn--mller-kva.de'],
  // Not strasse.de, which may have another owner.
  ['anna@straße.de', 'anna@xn--strae-oqa.de'],
  ['ada@例え。テスト', 'ada@xn--r8jz45g.xn--zckzah'],
])('reads %j as %s', (typed, stored) => {
  expect(emailAddress.parse(typed)).toBe(stored)
})

it.each([
  ['', 'must be one email address'],
  ['ada@localhost', 'must be one email address'],
  ['Ada <ada@example.com>', 'must be one email address'],
  ['ada@example.com, bob@example.com', 'must be one email address'],
  ['ada@example.com\r\nBcc: bob@example.com', 'must be one email address'],
  ['ada@bücher.example/path', 'must be one email address'],
  ['ada@b%C3%BCcher.exämple', 'must be one email address'],
  ['jürgen@example.com', 'only ASCII characters before the @'],
  [`ada@${'a.'.repeat(130)}com`, 'at most 254 characters'],
])('refuses %j', (typed, problem) => {
  expect(emailAddress.safeParse(typed).error?.issues[0]?.message).toContain(problem)
})
