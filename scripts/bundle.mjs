// Replaces each program in dist/ with one file that holds all of its code. Node then starts it without
// finding and reading a thousand modules. Names stay as they are, so stack traces can be read.
// Meanwhile, Vite builds the pages.
import { readFileSync, renameSync, writeFileSync } from 'node:fs'
import { isBuiltin } from 'node:module'
import { dirname, join, relative } from 'node:path'
import { build } from 'esbuild'
import { build as buildPages } from 'vite'

const root = join(import.meta.dirname, '..')

/**
 * Some packages read files that lie beside their code. They must still find them, also where Agora
 * is installed beside these packages.
 */
const keepDirname = {
  name: 'keep __dirname',
  setup({ onLoad }) {
    onLoad({ filter: /node_modules.*\.js$/ }, ({ path }) => {
      const code = readFileSync(path, 'utf8')
      if (!code.includes('__dirname')) return undefined
      const folder = relative(root, dirname(path)).replace(/^.*?node_modules./, '')
      return { contents: code.replaceAll('__dirname', `inNodeModules(${JSON.stringify(folder)})`) }
    })
  },
}

/** These are imported only when they are needed. They stay as the compiler has written them. */
const leaveOut = {
  name: 'leave out',
  setup({ onResolve }) {
    onResolve(
      { filter: /\/(open-telemetry|(bench|torture)\/main)\.ts$/ },
      ({ path, resolveDir }) => ({
        path: `../${relative(root, join(resolveDir, path)).replace(/ts$/, 'js')}`,
        external: true,
      }),
    )
  },
}

/** An import of Node's own modules loads all that they offer: `http` brings a WebSocket client. */
const requireBuiltins = {
  name: 'require built-in modules',
  setup({ onResolve, onLoad }) {
    onResolve({ filter: /^[a-z]/ }, ({ path, kind }) =>
      kind === 'import-statement' && isBuiltin(path) ? { path, namespace: 'built-in' } : undefined,
    )
    onLoad({ filter: /./, namespace: 'built-in' }, ({ path }) => ({
      contents: `module.exports = process.getBuiltinModule('${path}')`,
    }))
  },
}

const programs = build({
  absWorkingDir: root,
  entryPoints: [
    'launcher/main.ts',
    'db-customers/main.ts',
    'db-products/main.ts',
    'payment-soap/server.ts',
    'seller/server.ts',
    'buyer/server.ts',
    'partners/server.ts',
  ],
  outdir: 'dist',
  bundle: true,
  platform: 'node',
  format: 'esm',
  target: 'node20',
  // Native code, and what few processes ever load.
  external: ['@node-rs/argon2', 'sharp', 'pg-native', '@inquirer/prompts', '@grpc/reflection'],
  // For CommonJS packages.
  banner: {
    js: `const require = process.getBuiltinModule('module').createRequire(import.meta.url);
const inNodeModules = (folder) => {
  const places = require.resolve.paths(folder).map((modules) => modules + '/' + folder);
  return places.find((place) => require('node:fs').existsSync(place)) ?? places[0];
};`,
  },
  plugins: [keepDirname, leaveOut, requireBuiltins],
  legalComments: 'none',
  logLevel: 'error',
  write: false,
})
const pages = buildPages({ configFile: join(root, 'web/vite.config.ts'), configLoader: 'runner' })
const [{ outputFiles }] = await Promise.all([programs, pages])

/** With a single such character, even in a comment, Node needs twice the memory for the whole text. */
const escaped = (character) => `\\u${character.charCodeAt(0).toString(16).padStart(4, '0')}`

// A running cluster may start one of them at any moment.
for (const { path, text } of outputFiles) {
  writeFileSync(`${path}.new`, text.replace(/[\u0080-\uffff]/g, escaped))
  renameSync(`${path}.new`, path)
}
