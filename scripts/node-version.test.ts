import { spawnSync } from 'node:child_process'
import { readFileSync } from 'node:fs'
import { expect, it } from 'vitest'
import { isTooOld, nodeMin } from '#node-version'

const root = new URL('../', import.meta.url)
const read = (path: string) => readFileSync(new URL(path, root), 'utf8')

it.each([
  ['24.99.0', true],
  ['26.0.0', true],
  ['26.9.9', true],
  ['26.12.0', true],
  ['26.12.1', false],
  ['26.100.0', false],
  ['27.0.0-nightly1', false],
])('Node %s is too old: %s', (version, expected) => {
  expect(isTooOld(version)).toBe(expected)
})

it.each([
  'scripts/prepare.mjs',
  'scripts/agora.mjs',
  'dist/launcher/main.js',
  'dist/buyer/server.js',
  'dist/seller/server.js',
])('%s refuses a Node whose Brotli decoder is flawed', (program) => {
  const pretend = `data:text/javascript,Object.defineProperty(process.versions,'node',{value:'26.12.0'})`
  const options = { cwd: root, encoding: 'utf8', timeout: 60_000 } as const
  expect(spawnSync(process.execPath, ['--import', pretend, program], options)).toMatchObject({
    status: 1,
    stderr: `Agora needs Node ${nodeMin} or newer. This is 26.12.0.\n`,
  })
})

it('CloudLab installs a Node that is accepted', () => {
  const versions = read('deploy/cloudlab/node.sha256').match(/(?<=node-v)[\d.]+/g)
  expect(versions?.map(isTooOld)).toEqual([false, false])
})

it.each(['README.md', 'docs/operating/install.md'])('%s names the oldest Node', (page) => {
  expect(read(page)).toContain(`Node ${nodeMin} or newer`)
})
