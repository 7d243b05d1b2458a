import { expect, it } from 'vitest'
import { manualOf } from './manual.ts'

const block = (code: string): string => `\`\`\`sh\n${code}\n\`\`\``

it('shows the whole words of its code, and none of its prose', () => {
  const { shows } = manualOf([`Run \`decide refund-return\`, not settle.\n${block('npm start')}`])
  const asked = ['decide refund-return', 'npm start', 'decide refund', 'settle']
  expect(asked.filter(shows)).toEqual(['decide refund-return', 'npm start'])
})

it('shows the files that it links to or compiles', () => {
  const { showsFile } = manualOf([
    '[The feed](../../feed/watch.proto)',
    block('protoc -I portals portals.proto\nprotoc -I . db/{ledger,office}/*.proto'),
  ])
  const shown = ['feed/watch.proto', 'portals/portals.proto', 'db/ledger/ledger.proto']
  const others = ['db/portals.proto', 'db/halt/halt.proto']
  expect([...shown, ...others].filter(showsFile)).toEqual(shown)
})

it('shows a key only for the commands of a page about JSON output', () => {
  const { showsKey } = manualOf([
    'With `--json`, the audit lists `differences`.',
    'The doctor gives a `verdict`.',
  ])
  expect(showsKey('audit', 'differences')).toBe(true)
  expect(showsKey('doctor', 'differences')).toBe(false)
  expect(showsKey('doctor', 'verdict')).toBe(false)
})
