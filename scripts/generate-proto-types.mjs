// Generates the TypeScript types of each gRPC service into a folder `gen` beside its .proto file,
// unless they are up to date. Git ignores them: `npm install`, the build and the checks run this.
import { spawnSync } from 'node:child_process'
import { createHash } from 'node:crypto'
import { existsSync, readdirSync, readFileSync, rmSync, writeFileSync } from 'node:fs'
import { dirname, join, posix } from 'node:path'
import process from 'node:process'
import { fileURLToPath } from 'node:url'

const root = join(dirname(fileURLToPath(import.meta.url)), '..')
const protoLoader = 'node_modules/@grpc/proto-loader'
const generator = join(root, protoLoader, 'build/bin/proto-loader-gen-types.js')
const folders = ['db-customers', 'db-products', 'platform', 'portals', 'replication']

const read = (path) => readFileSync(join(root, path), 'utf8')

/** The .proto files that declare a service. A folder has at most one. */
function protosBelow(folder) {
  return readdirSync(join(root, folder), { withFileTypes: true }).flatMap((entry) => {
    const path = posix.join(folder, entry.name)
    if (entry.isDirectory()) return entry.name === 'testing' ? [] : protosBelow(path)
    return path.endsWith('.proto') && /^service /m.test(read(path)) ? [path] : []
  })
}

function withImports(proto) {
  const imports = read(proto).match(/(?<=^import ")[^"]+/gm) ?? []
  return [proto, ...imports.flatMap(withImports)]
}

// platform/rpc/proto.ts loads the files with the same choices: change both or neither.
const options = [
  '--longs=Number',
  '--enums=String',
  '--defaults',
  '--arrays',
  '--oneofs',
  '--includeDirs=.',
  '--grpcLib=@grpc/grpc-js',
  '--importFileExtension=.ts',
]

/** Changes whenever the generated types may change. */
function fingerprint(proto) {
  const hash = createHash('sha256')
  const tools = ['scripts/generate-proto-types.mjs', `${protoLoader}/package.json`]
  for (const path of [...withImports(proto), ...tools]) hash.update(read(path))
  return hash.digest('hex')
}

for (const proto of folders.flatMap(protosBelow)) {
  const folder = join(root, dirname(proto), 'gen')
  const index = join(folder, 'index.ts')
  const header = `// Generated from ${proto}. Fingerprint: ${fingerprint(proto)}\n`
  if (existsSync(index) && readFileSync(index, 'utf8').startsWith(header)) continue

  rmSync(folder, { recursive: true, force: true })
  const args = [generator, ...options, `--outDir=${folder}`, proto]
  const { status, stderr } = spawnSync(process.execPath, args, { cwd: root, encoding: 'utf8' })
  if (status !== 0) throw new Error(`Cannot generate types from ${proto}: ${stderr}`)
  const types = readdirSync(folder, { recursive: true }).filter((path) => path.endsWith('.ts'))
  const exported = types
    .sort()
    .map((path) => `export type * from './${path.replaceAll('\\', '/')}'\n`)
  // Written last, so that an interrupted run starts over the next time.
  writeFileSync(index, header + exported.join(''))
}
