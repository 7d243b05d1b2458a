/**
 * Checks every Markdown page: links lead somewhere, and prose ends before column 100. The alerts link
 * to these pages, too.
 */
import { existsSync, readdirSync, readFileSync } from 'node:fs'
import { dirname, join } from 'node:path'
import { fileURLToPath } from 'node:url'
import { describe, expect, it } from 'vitest'

const root = fileURLToPath(new URL('..', import.meta.url))
const skipped = new Set(['node_modules', 'dist'])

function pagesBelow(folder: string): string[] {
  return readdirSync(join(root, folder), { withFileTypes: true }).flatMap((entry) => {
    const path = join(folder, entry.name)
    if (entry.name.startsWith('.') || skipped.has(entry.name)) return []
    if (entry.isDirectory()) return pagesBelow(path)
    return entry.name.endsWith('.md') ? [path] : []
  })
}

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

describe.each(pagesBelow('.'))('%s', (page) => {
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
      .filter((line) => [...line].length > 100 && !line.startsWith('|') && /\S\s+\S/.test(line))
    expect(long.filter((line) => !/^\S*\]\([^)]*\)\S*$/.test(line.trim()))).toEqual([])
  })
})

it('every alert names the section of docs/operating/operations.md that helps', () => {
  const rules = textOf('deploy/monitoring/alerts.yml')
  const links = [...rules.matchAll(/^ +help: (docs\/operating\/operations\.md#.*)$/gm)].map(
    (found) => found[1] ?? '',
  )
  expect(links).toHaveLength(rules.match(/- alert:/g)?.length ?? 0)
  expect(links.filter((link) => isBroken('README.md', link))).toEqual([])
})
