import { expect, it } from 'vitest'
import { createPasswords } from './passwords.ts'

it('passwords are hashed with argon2id, each with its own salt', async () => {
  const passwords = await createPasswords({ memoryKib: 64, iterations: 1 })
  const [one, two] = await Promise.all([
    passwords.hash('same same', ''),
    passwords.hash('same same', ''),
  ])
  expect(one).toMatch(/^\$argon2id\$v=19\$m=64,t=1,p=1\$/)
  expect(one).not.toBe(two)
  expect(await passwords.verify(one, 'same same', '')).toBe(true)
  expect(await passwords.verify(one, 'same sane', '')).toBe(false)
  expect(await passwords.verify(undefined, 'same same', '')).toBe(false)
})
