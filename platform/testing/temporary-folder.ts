/** Empty folders that only their owner can enter, removed when their tests have ended. */
import { randomBytes } from 'node:crypto'
import { mkdirSync, rmSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { afterAll, beforeAll, beforeEach, onTestFinished } from 'vitest'

/** Short, because the path of a Unix socket in it has a limit. */
const newPath = (parent: string = tmpdir()): string =>
  join(parent, `agora-test-${randomBytes(4).toString('hex')}`)
const make = (path: string): void => void mkdirSync(path, { mode: 0o700 })
const remove = (path: string): void => rmSync(path, { recursive: true, force: true })

function makeForThisTest(path: string): string {
  make(path)
  onTestFinished(() => remove(path))
  return path
}

/**
 * A new folder, removed after this test and its `afterEach` hooks. Call it in a test or in
 * `beforeEach`, but not in a concurrent test: vitest cannot tell which of those is calling.
 */
export const temporaryFolder = (): string => makeForThisTest(newPath())

/** One path, where each test of the file or `describe` finds a new folder. */
export function folderForEach(): string {
  const path = newPath()
  beforeEach(() => void makeForThisTest(path))
  return path
}

/** One folder for all tests of the file or `describe`. Call it before the hooks that use it. */
export function folderForAll(parent?: string): string {
  const path = newPath(parent)
  beforeAll(() => make(path))
  afterAll(() => remove(path))
  return path
}
