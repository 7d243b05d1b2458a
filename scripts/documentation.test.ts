/**
 * Checks every Markdown page: links lead somewhere, prose ends before column 100, and it describes
 * today's product in the glossary's words. Pages and sections that code, settings and alerts name
 * must exist, too.
 */
import { existsSync, readdirSync, readFileSync } from 'node:fs'
import { dirname, join } from 'node:path'
import { fileURLToPath } from 'node:url'
import { describe, expect, it } from 'vitest'

const root = fileURLToPath(new URL('..', import.meta.url))
const skipped = new Set(['node_modules', 'dist'])

function filesBelow(folder: string): string[] {
  return readdirSync(join(root, folder), { withFileTypes: true }).flatMap((entry) => {
    const path = join(folder, entry.name)
    if (entry.name.startsWith('.') || skipped.has(entry.name)) return []
    return entry.isDirectory() ? filesBelow(path) : [path]
  })
}

const files = [...filesBelow('.'), '.env.example']
const pages = files.filter((file) => file.endsWith('.md'))
const sources = files.filter((file) =>
  /\.(tsx?|m?js|py|sh|sql|proto|wsdl|json|ya?ml|txt|example)$/.test(file),
)

const isDecision = (page: string): boolean => /decisions\/\d/.test(page)
const textOf = (page: string): string => readFileSync(join(root, page), 'utf8')
const withoutCode = (text: string): string => text.replace(/^```[\s\S]*?^```/gm, '')

/** The anchors that GitHub makes from headings. */
function anchorsOf(page: string): string[] {
  const headings = withoutCode(textOf(page)).match(/^#+ .*$/gm) ?? []
  return headings.map((heading) =>
    heading
      .replace(/^#+ /, '')
      .toLowerCase()
      .replace(/[^\p{L}\p{N}\s_-]/gu, '')
      .replaceAll(' ', '-'),
  )
}

function isBroken(page: string, link: string): boolean {
  const [file, anchor] = link.split('#') as [string, string?]
  const target = file === '' ? page : join(dirname(page), decodeURI(file))
  if (!existsSync(join(root, target))) return true
  return anchor !== undefined && target.endsWith('.md') && !anchorsOf(target).includes(anchor)
}

it('the README links to the index, and that to every page of the manual', () => {
  expect(textOf('README.md')).toContain('](docs/README.md)')
  const index = textOf('docs/README.md')
  const manual = pages.filter((page) => /^docs\/.+\//.test(page) && !isDecision(page))
  expect(manual).toContain('docs/using/tutorial.md')
  expect(manual.filter((page) => !index.includes(`](${page.slice('docs/'.length)})`))).toEqual([])
})

describe.each(pages)('%s', (page) => {
  it('has links that lead somewhere', () => {
    const links = [...withoutCode(textOf(page)).matchAll(/\]\(([^)\s]+)\)/g)].map(
      (found) => found[1] ?? '',
    )
    const broken = links.filter((link) => !/^[a-z]+:/.test(link) && isBroken(page, link))
    expect(broken).toEqual([])
  })

  it('has prose that ends before column 100', () => {
    // Tables, and lines that are a single link, cannot be broken.
    const long = withoutCode(textOf(page))
      .split('\n')
      .filter(
        (line) => [...line].length > 100 && !line.trim().startsWith('|') && /\S\s+\S/.test(line),
      )
    expect(long.filter((line) => !/^\S*\]\([^)]*\)\S*$/.test(line.trim()))).toEqual([])
  })
})

/** The parts of a page that match, each after the name of the page. */
const matchesIn = (page: string, text: string, pattern: RegExp): string[] =>
  (text.match(pattern) ?? []).map((found) => `${page}: ${found}`)

it('only the changelog and the pages on upgrading name a release or a data version', () => {
  const history = ['CHANGELOG.md', 'docs/operating/upgrade.md', 'docs/reference/releases.md']
  const changelog = textOf('CHANGELOG.md')
  const numbers = changelog.match(/(?<=^## )\d+\.\d+\.\d+/gm) ?? []
  const commits = changelog.match(/(?<=^Commit `)[\da-f]{7}/gm) ?? []
  expect(numbers).toContain('0.1.0')
  expect(commits).toContain('b3a498e')
  // The lookarounds leave out IP addresses such as 10.0.1.0.
  const anyNumber = `(?<![\\d.])(${numbers.join('|').replaceAll('.', '\\.')})(?!\\.?\\d)`
  const release = new RegExp([anyNumber, ...commits, 'data\\s+version\\s+\\d+'].join('|'), 'gi')

  const currentPackage = `agora-${JSON.parse(textOf('package.json')).version}.tgz`
  const todaysText = (page: string): string =>
    page === 'docs/operating/install.md'
      ? textOf(page).replaceAll(currentPackage, '')
      : textOf(page)
  const others = pages.filter((page) => !history.includes(page))
  expect(others.flatMap((page) => matchesIn(page, todaysText(page), release))).toEqual([])
})

it.each([
  { word: 'email', avoided: /\be-mail\w*|(?<!Royal\s+)\bmail(s|ed|ing)?\b(?!\s+server)/gi },
  { word: 'shipping', avoided: /\bpostage\b/gi },
])('the manual has no other word for $word', ({ word, avoided }) => {
  expect(textOf('docs/internals/glossary.md')).toContain(`\n| ${word} |`)
  // Commands, fields and files keep their names, and the changelog keeps the words of its time.
  const proseOf = (page: string): string =>
    textOf(page).replace(/```[\s\S]*?```|`[^`]*`|\]\([^)]*\)/g, '')
  const manual = pages.filter((page) => page !== 'CHANGELOG.md')
  expect(manual.flatMap((page) => matchesIn(page, proseOf(page), avoided))).toEqual([])
})

it('every page and section that a source file names exists', () => {
  // After a slash it is an import, or a route of the cluster page such as /docs/raft.md.
  const mention = /(?<![\w/])docs\/[\w/-]+\.md(#[\w-]+)?/g
  const broken = sources.flatMap((file) =>
    (textOf(file).match(mention) ?? [])
      .filter((link) => isBroken('README.md', link))
      .map((link) => `${file}: ${link}`),
  )
  expect(broken).toEqual([])
})

it('every alert names a section of the manual, and the reference lists it', () => {
  const alerts = textOf('deploy/monitoring/alerts.yml').split('- alert: ').slice(1)
  expect(alerts).not.toEqual([])
  for (const alert of alerts) {
    expect(alert).toMatch(/^ +help: docs\/operating\/[\w-]+\.md#[\w-]+$/m)
    expect(textOf('docs/reference/alerts.md')).toContain(`\`${alert.split('\n')[0]}\``)
  }
})
