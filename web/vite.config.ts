/** Builds the sites into dist/web. platform/http/pages/pages.ts serves them. */
import { readFileSync } from 'node:fs'
import { join } from 'node:path'
import { Marked } from 'marked'
import { defineConfig, type Plugin } from 'vite'
import { addressTable } from './address-table.ts'

const here = (path: string): string => join(import.meta.dirname, path)

/** Each is a folder with a main.tsx. The texts go into site.html as they are. */
const sites = {
  shop: { title: 'Agora', description: 'A marketplace that keeps selling when machines die.' },
  desk: { title: "Seller's desk · Agora", description: 'Your orders, items and sales on Agora.' },
  cluster: { title: 'Cluster · Agora', description: 'Both database groups of Agora at work.' },
  till: { title: 'Till · Agora', description: 'The till of a store.' },
  office: { title: 'Office · Agora', description: 'Where operators run the marketplace.' },
}

/** By the path of a site's index.html, which is no file. */
const heads = new Map(
  Object.entries(sites).map(([site, head]) => [here(`${site}/index.html`), head]),
)

/** Makes each index.html from site.html. So the paths in that are relative to a site's folder. */
function siteHtml(): Plugin {
  return {
    name: 'site.html',
    resolveId: {
      filter: { id: /index\.html$/ },
      handler: (id) => (heads.has(id) ? id : undefined),
    },
    load: {
      filter: { id: /index\.html$/ },
      handler(id) {
        const head = heads.get(id)
        if (head === undefined) return undefined
        return readFileSync(here('site.html'), 'utf8')
          .replace('{title}', () => head.title)
          .replace('{description}', () => head.description)
      },
    },
  }
}

/** An import of a page in docs/ gives its HTML, with the anchors that it has on GitHub. */
function markdown(): Plugin {
  const anchorOf = (heading: string): string =>
    heading
      .toLowerCase()
      .replace(/[^\w -]/g, '')
      .replaceAll(' ', '-')
  const marked = new Marked({
    renderer: {
      heading({ depth, text, tokens }) {
        return `<h${depth} id="${anchorOf(text)}">${this.parser.parseInline(tokens)}</h${depth}>`
      },
      // The files that they lead to are not served.
      link({ href, tokens }) {
        return href.startsWith('#') ? false : this.parser.parseInline(tokens)
      },
    },
  })
  // What scrolls sideways must be within reach of the keyboard.
  const htmlOf = (text: string): string =>
    marked
      .parse(text, { async: false })
      .replace(/<(pre|table)>/g, '<$1 tabindex="0">')
      .replaceAll('<th></th>', '<td></td>')
  return {
    name: 'markdown',
    transform: {
      filter: { id: /\.md$/ },
      handler: (text) => `export default ${JSON.stringify(htmlOf(text))}`,
    },
  }
}

/** Gives the checkout the fields of each country's addresses. */
function addresses(): Plugin {
  const filter = { id: /virtual:address-table$/ }
  return {
    name: 'addresses',
    resolveId: { filter, handler: (id) => `\0${id}` },
    load: { filter, handler: () => `export default ${JSON.stringify(addressTable())}` },
  }
}

export default defineConfig({
  root: import.meta.dirname,
  logLevel: 'warn',
  plugins: [siteHtml(), markdown(), addresses()],
  resolve: {
    alias: [
      { find: /^.*\/client-runtime\.ts$/, replacement: here('kit/client-runtime.ts') },
      { find: /^csv-parse$/, replacement: 'csv-parse/browser/esm' },
      { find: 'csv-stringify/sync', replacement: 'csv-stringify/browser/esm/sync' },
    ],
  },
  build: {
    outDir: here('../dist/web'),
    emptyOutDir: true,
    reportCompressedSize: false,
    // The Content-Security-Policy allows nothing inline.
    assetsInlineLimit: 0,
    modulePreload: { polyfill: false },
    rolldownOptions: { input: [...heads.keys()] },
  },
})
