import { spawnSync } from 'node:child_process'
import { mkdirSync, writeFileSync } from 'node:fs'
import { join } from 'node:path'
import { fileURLToPath } from 'node:url'
import { beforeEach, expect, it } from 'vitest'
import { folderForEach } from '../platform/testing/temporary-folder.ts'

const script = fileURLToPath(new URL('rules.mjs', import.meta.url))
const root = folderForEach()

beforeEach(() => {
  for (const folder of ['docs/reference', 'test/e2e/deeper', 'test/integration', 'test/system']) {
    mkdirSync(join(root, folder), { recursive: true })
  }
  write('docs/reference/rules.md', '- **A1.** One.\n- **A2.** Two.\n')
})

function write(path: string, text: string): void {
  writeFileSync(join(root, path), text)
}

function run(): { status: number | null; complaints: string[] } {
  const { status, stderr } = spawnSync(process.execPath, [script, root], { encoding: 'utf8' })
  return { status, complaints: stderr.split('\n').filter((line) => line !== '') }
}

it('succeeds when each rule is cited by a test that runs, in any folder', () => {
  write('test/e2e/deeper/a.ts', `it('does it [A1]', () => {})`)
  write('test/integration/b.test.ts', `it.each([1, 2])(\n  'of %s [A2]',\n  () => {},\n)`)
  expect(run()).toEqual({ status: 0, complaints: [] })
})

it('lists rules that no test cites; comments, describe and skipped tests do not count', () => {
  const texts = [`// [A2]'`, `describe('all [A2]', () => {})`, `it.skip('some day [A2]', () => {})`]
  write('test/e2e/a.test.ts', [`it('one [A1]', () => {})`, ...texts].join('\n'))
  write('test/integration/b.test.ts', texts.slice(0, 2).join('\n'))
  expect(run()).toEqual({ status: 1, complaints: ['no test cites A2: Two.'] })
})

it('a rule needs a test that runs on every machine', () => {
  write('test/e2e/a.test.ts', `it('one [A1]', needs(root), () => {})`)
  write('test/system/b.test.ts', `it('two [A2, B7]', () => {})`)
  expect(run().complaints).toEqual([
    'no test cites A1: One.',
    'no test cites A2: Two.',
    'test/system/b.test.ts:1 cites B7, which docs/reference/rules.md does not have',
  ])
})

it('lists citations of unknown rules, and rules that are defined twice', () => {
  write('docs/reference/rules.md', '- **A1.** One.\n- **A1.** One again.\n')
  write('test/e2e/a.test.ts', `\nit('one [A1, B7]', () => {})`)
  expect(run()).toEqual({
    status: 1,
    complaints: [
      'docs/reference/rules.md has A1 twice',
      'test/e2e/a.test.ts:2 cites B7, which docs/reference/rules.md does not have',
    ],
  })
})
