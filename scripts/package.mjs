// Turns a fresh build in dist/ into that of the package. `files` in package.json names the rest.
import { execFileSync } from 'node:child_process'
import { cpSync, mkdtempSync, readdirSync, readFileSync, rmSync, writeFileSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { dirname, join, relative, sep } from 'node:path'
import process from 'node:process'
import { pathToFileURL } from 'node:url'
import { build } from 'esbuild'
import { inlined } from './bundle.mjs'
import { noticesFor } from './notices.mjs'

const root = join(import.meta.dirname, '..')
const dist = join(root, 'dist')

/**
 * The reports of `bench` and `torture` import these packages for development. ECharts would add
 * 60 MB to each installation, so the package brings one file for each.
 */
const bundledPackages = ['echarts', 'marked']

/** The file, and all that it imports by relative paths, directly or not. */
function withImports(entry, extension) {
  const files = new Set([entry])
  for (const file of files) {
    const imports = readFileSync(file, 'utf8').matchAll(
      /(?:from |import[ (])['"](\.[^'"]+)\.[jt]s['"]/g,
    )
    for (const [, path] of imports) files.add(join(dirname(file), path + extension))
  }
  return [...files]
}

/** Only those that the clients need. Others would name packages that users do not have. */
function addTypes() {
  const all = mkdtempSync(join(tmpdir(), 'agora-types-'))
  try {
    const argv = ['node_modules/typescript/bin/tsc', '-p', 'tsconfig.clients.json', '--outDir', all]
    execFileSync(process.execPath, argv, { cwd: root, stdio: ['ignore', 2, 2] })
    for (const file of withImports(join(all, 'index.d.ts'), '.d.ts')) {
      cpSync(file, join(dist, relative(all, file)))
    }
  } finally {
    rmSync(all, { recursive: true })
  }
}

function bundlePackages() {
  return build({
    absWorkingDir: root,
    entryPoints: Object.fromEntries(bundledPackages.map((name) => [name, name])),
    outdir: join(dist, 'packages'),
    bundle: true,
    minify: true,
    metafile: true,
    format: 'esm',
    logLevel: 'error',
  })
}

function withBundledPackages(code, file) {
  return code.replace(/import\(['"]([\w-]+)['"]\)/g, (all, name) => {
    const path = relative(dirname(file), join(dist, 'packages', `${name}.js`))
    return bundledPackages.includes(name) ? `import(${JSON.stringify(path)})` : all
  })
}

/**
 * Messages, help and pages name the commands of a clone. They are replaced in the code, and not
 * when they are printed, because then the texts of users would change, too.
 *
 * Pages, and the command that connects a till, are read on other machines. There `npx` would fetch
 * somebody else's package.
 */
function withCommandsOfPackage(code, file) {
  const agora = relative(dist, file).startsWith(`web${sep}`) ? 'agora' : 'npx agora'
  return code
    .replace(/(?<![\w.])\.\/agora(?= till \S+ connect)/g, 'agora')
    .replace(/(?<![\w.])\.\/agora(?![\w/-])/g, agora)
    .replace(/\bnpm start\b( --(?= ))?/g, `${agora} up`)
}

function rewriteCode() {
  for (const entry of readdirSync(dist, { recursive: true, withFileTypes: true })) {
    if (!/\.c?js$|^commands\.json$/.test(entry.name)) continue
    const file = join(entry.parentPath, entry.name)
    const code = readFileSync(file, 'utf8')
    const rewritten = withCommandsOfPackage(withBundledPackages(code, file), file)
    if (rewritten !== code) writeFileSync(file, rewritten)
  }
}

/** See isPackage in platform/assets.ts. */
async function markAsPacked() {
  const { describeCommit } = await import(pathToFileURL(join(dist, 'launcher', 'version.js')).href)
  writeFileSync(join(dist, '.packed'), describeCommit(root))
}

addTypes()
rewriteCode()
const { metafile } = await bundlePackages()
const notices = noticesFor([...inlined, ...Object.keys(metafile.inputs)])
writeFileSync(join(root, 'THIRD-PARTY-NOTICES.txt'), notices)
await markAsPacked()
