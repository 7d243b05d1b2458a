import { expect, it } from 'vitest'
import { digestLetter } from './letter.ts'
import type { Notice } from './notice.ts'

const head = { to: 'ann@example.com', name: 'Harbour Market', officeUrl: undefined }
const seller = (text: string): Notice => ({ kind: 'seller', key: text, text })

it('says what is new, the most urgent first, what is still open, and where to act', () => {
  const fresh: Notice[] = [seller('Sam (sam)'), { kind: 'process', key: '', text: 'It is down' }]
  const earlier: Notice[] = [{ kind: 'appeal', key: '7.1', text: 'Order 7, return 1' }]
  const letter = digestLetter({ fresh, earlier }, { ...head, officeUrl: 'https://10.0.0.1:5092' })
  expect(letter.subject).toBe('Harbour Market: 1 process down, 1 seller to approve')
  expect(letter.text).toContain(`Processes
- It is down

Run: ./agora status

Sellers to approve
- Sam (sam)

Open Accounts in the office, or run: ./agora accounts waiting

Still open from earlier emails
- 1 appeal: ./agora decide list

Open the office:
https://10.0.0.1:5092
`)
})

it('names ten of a kind, and counts the others', () => {
  const fresh = Array.from({ length: 25 }, (_, number) => seller(`Shop ${number}`))
  const { subject, text } = digestLetter({ fresh, earlier: [] }, head)
  expect(subject).toContain('25 sellers to approve')
  expect(text).toContain('- Shop 9\n- and 15 more\n')
})

it("keeps users' text as text [Z6]", () => {
  const name = '<a href="x">Shop</a>\r\nBcc: eve@example.com'
  const { subject, text, html } = digestLetter(
    { fresh: [seller(name)], earlier: [] },
    { ...head, name },
  )
  expect(subject).not.toMatch(/[\r\n]/)
  expect(text).not.toMatch(/^Bcc/m)
  expect(html).not.toContain('<a ')
  expect(html).toContain('&#60;a href=')
})
