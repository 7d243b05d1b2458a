/** Builds the five sites into dist/web. platform/http/pages/pages.ts serves them. */
import { join } from 'node:path'
import { Marked } from 'marked'
import { defineConfig, type Plugin } from 'vite'

const here = (path: string): string => join(import.meta.dirname, path)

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

export default defineConfig({
  root: import.meta.dirname,
  logLevel: 'warn',
  plugins: [markdown()],
  resolve: {
    alias: [
      { find: /^.*\/client-runtime\.ts$/, replacement: here('kit/client-runtime.ts') },
      { find: 'csv-parse/sync', replacement: 'csv-parse/browser/esm/sync' },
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
    rolldownOptions: {
      input: ['shop', 'desk', 'cluster', 'till', 'consortium'].map((site) =>
        here(`${site}/index.html`),
      ),
    },
  },
})
