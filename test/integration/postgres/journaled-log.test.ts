/** close() writes nothing, so opening the log again is like a start after a crash. */
import { readFileSync, rmSync, writeFileSync } from 'node:fs'
import { join } from 'node:path'
import * as fc from 'fast-check'
import type { Client } from 'pg'
import { afterAll, beforeAll, expect, it } from 'vitest'
import type { Postgres } from '../../../platform/postgres/postgres.ts'
import { emptyWrite } from '../../../replication/driver/log-writer.ts'
import type { LogIndex } from '../../../replication/replicated-log.ts'
import { JournaledLog } from '../../../replication/storage/journaled-log.ts'
import { histories, LogModel } from '../../../replication/storage/log-model.fixture.ts'
import {
  emptyLogStatements,
  PostgresLogStorage,
} from '../../../replication/storage/postgres-log.ts'
import { Places } from './postgres-fixture.ts'

const places = new Places()
let postgres: Postgres
let admin: Client
let path: string
let log: JournaledLog
beforeAll(async () => {
  postgres = await places.scratch()
  admin = await postgres.connect('admin')
  path = join(postgres.clusterDir ?? '', 'journal')
})
afterAll(async () => {
  await log.close()
  await places.clean()
})

async function reopen() {
  await log?.close()
  log = new JournaledLog(await PostgresLogStorage.open(await postgres.connect('log')), path)
  return (await log.load()).entries
}

const entry = (index: number, sizeBytes = 9) => ({
  index: index as LogIndex,
  bytes: new Uint8Array(sizeBytes).fill(index),
})

/** A new log with one write for each size. Resolves with where they went. */
async function logOf(...sizes: number[]) {
  await admin.query('DROP SCHEMA IF EXISTS replica CASCADE')
  await reopen()
  const written = []
  for (const [place, size] of sizes.entries()) {
    written.push(await log.write({ ...emptyWrite, entries: [entry(place + 1, size)] }))
  }
  return written
}

it('has every write after any history, with a crash anywhere in it', async () => {
  const property = fc.property(histories, fc.nat(10), async (steps, crashAt) => {
    await logOf()
    const model = new LogModel()
    for (const [place, step] of steps.entries()) {
      if (place === crashAt) await reopen()
      const operation = model.perform(step)
      await ('write' in operation ? log.write(operation.write) : log.trim(operation.trim))
    }
    expect((await reopen()).filter(({ index }) => index > model.trimmed)).toEqual(model.needed)
  })
  await fc.assert(property, { numRuns: 20 })
})

it('moves to the database when the journal is full, and for an empty write', async () => {
  const sizes = [600_000, 600_000, 9]
  expect(await logOf(...sizes)).toEqual(['journaled', undefined, 'journaled'])
  expect(await log.write(emptyWrite)).toBeUndefined()
  expect((await reopen()).map(({ bytes }) => bytes.length)).toEqual(sizes)
})

it('is empty after a snapshot was installed', async () => {
  await logOf(9, 9)
  for (const statement of emptyLogStatements(Buffer.from('term 7'))) await admin.query(statement)
  expect(await reopen()).toEqual([])
})

it('drops a torn last write, and refuses any other damage', async () => {
  const damage = (page: number) =>
    writeFileSync(path, readFileSync(path).fill(255, page * 4_096 + 30, page * 4_096 + 40))
  await logOf(9, 9)
  damage(1)
  expect(await reopen()).toEqual([entry(1)])
  await logOf(9, 9)
  damage(0)
  await expect(reopen()).rejects.toThrow('page 0 of the journal is damaged')
  rmSync(path)
  await expect(reopen()).rejects.toThrow('is missing or cut off')
})

it('stores a vote without a move, and has it and the journal after a crash', async () => {
  await logOf(9, 9)
  const meta = Uint8Array.of(7)
  await log.write({ ...emptyWrite, meta })
  expect(await log.write({ ...emptyWrite, entries: [entry(3)] })).toBe('journaled')
  expect((await admin.query('SELECT FROM replica.log')).rowCount).toBe(0)

  expect((await reopen()).map(({ index }) => index)).toEqual([1, 2, 3])
  expect([...((await log.load()).meta ?? [])]).toEqual([7])
})
