/**
 * Hashes passwords with argon2id, outside the event loop and a few at a time. Anybody can ask for
 * hashes, so addresses take turns.
 */
import { randomBytes } from 'node:crypto'
import { availableParallelism } from 'node:os'
import { hash, verify } from '@node-rs/argon2'
import { TaskQueue } from './task-queue.ts'

const HASHES_AT_ONCE_MAX = 4

export type Passwords = {
  /**
   * The encoded hash, with its salt and parameters. `address`: of the client that asks.
   * The salt is random by default.
   */
  hash(password: string, address: string, salt?: Uint8Array): Promise<string>
  /** False for an undefined hash (there is no such user), after the same time as for a real one. */
  verify(hash: string | undefined, password: string, address: string): Promise<boolean>
}

export async function createPasswords(options: {
  readonly memoryKib: number
  readonly iterations: number
}): Promise<Passwords> {
  // The default algorithm of the library is argon2id, version 0x13.
  const cost = { memoryCost: options.memoryKib, timeCost: options.iterations, parallelism: 1 }
  // When the queue is full, a login fails at once. Its client would give up before its turn.
  const queue = new TaskQueue(Math.min(availableParallelism(), HASHES_AT_ONCE_MAX))
  const hashOfNobody = await hash(randomBytes(32).toString('base64url'), cost)
  return {
    hash: (password, address, salt) =>
      queue.run(() => hash(password, { ...cost, ...(salt && { salt }) }), address),
    async verify(encoded, password, address) {
      const isRight = await queue.run(() => verify(encoded ?? hashOfNobody, password), address)
      return isRight && encoded !== undefined
    },
  }
}
