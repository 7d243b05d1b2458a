import { expect, it } from 'vitest'
import { tidyEmail } from '../../../roles/api/email-address.ts'
import { readableEmail } from './readable-email.ts'

it.each(['Joerg@müller.example', 'ada@example.com', 'ada@xn--9.example'])(
  'shows %s as it was typed',
  (typed) => expect(readableEmail(tidyEmail(typed))).toBe(typed),
)
