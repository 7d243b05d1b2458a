/**
 * Runs a program that scripts/bundle.mjs has built. If NODE_COMPILE_CACHE names a folder, its
 * compiled code is kept there. Node's own cache has only the top level of each file. This one has
 * every function that a process has run.
 */
import type { Script } from 'node:vm'

// `import` would load everything that these modules export.
const fs = process.getBuiltinModule('fs')
const { dirname } = process.getBuiltinModule('path')
const { crc32 } = process.getBuiltinModule('zlib')
const load = process.getBuiltinModule('module').createRequire(import.meta.url)
const { exitIfNodeIsTooOld }: typeof import('#node-version') = load('#node-version')

/**
 * A server has answered its first requests by then. Saving stops a process for a moment, so those
 * that have started together do it at different times.
 */
const warmAfterMs = 15_000 + 30_000 * Math.random()
const checksumBytes = 4

type Cache = { readonly path: string; readonly sourceChecksum: number }

/** Its imports are relative to this file. */
type Program = (meta: ImportMeta, importModule: (name: string) => unknown) => Promise<void>

/** `meta` is that of the file NAME.js. The code is in NAME.bundle.cjs. */
export async function runBundle(meta: ImportMeta): Promise<void> {
  // A supervisor that has outlasted an upgrade starts this with the Node.js that it has.
  exitIfNodeIsTooOld()
  const filename = meta.filename.replace(/js$/, 'bundle.cjs')
  const source = fs.readFileSync(filename)
  const sourceChecksum = crc32(source)
  // See buildId in assets.ts.
  Object.assign(meta, { sourceChecksum })
  const cache = cacheOf(filename, sourceChecksum)
  const cachedData = cache && read(cache)
  const { Script } = process.getBuiltinModule('vm')
  const script = new Script(source.toString('latin1'), {
    filename,
    ...(cachedData && { cachedData }),
  })
  if (cache !== undefined && cachedData === undefined) saveWhenWarm(script, cache)
  await (script.runInThisContext() as Program)(meta, (name) => import(name))
}

/** Each command of `./agora` runs other functions, and so has its own file. */
function cacheOf(filename: string, sourceChecksum: number): Cache | undefined {
  const { NODE_COMPILE_CACHE: folder, NODE_DISABLE_COMPILE_CACHE: isOff } = process.env
  if (!folder || isOff) return undefined
  const engine = process.getBuiltinModule('v8').cachedDataVersionTag()
  const key = crc32([filename, process.argv[2], engine, process.getuid?.()].join(' '))
  return { path: `${folder}/agora-${key.toString(16)}`, sourceChecksum }
}

/** V8 notices neither a damaged file, nor another source of the same length. */
function read({ path, sourceChecksum }: Cache): Buffer | undefined {
  let descriptor: number | undefined
  try {
    descriptor = fs.openSync(path, fs.constants.O_RDONLY | fs.constants.O_NONBLOCK)
    // Whoever can write this file decides what runs.
    const { uid, mode } = fs.fstatSync(descriptor)
    if (uid !== process.getuid?.() || (mode & 0o022) !== 0) return undefined
    const file = fs.readFileSync(descriptor)
    const code = file.subarray(checksumBytes)
    return file.readUInt32BE() === crc32(code, sourceChecksum) ? code : undefined
  } catch {
    return undefined
  } finally {
    if (descriptor !== undefined) fs.closeSync(descriptor)
  }
}

function write({ path, sourceChecksum }: Cache, code: Buffer): void {
  const checksum = Buffer.alloc(checksumBytes)
  checksum.writeUInt32BE(crc32(code, sourceChecksum))
  fs.mkdirSync(dirname(path), { recursive: true, mode: 0o700 })
  // A new file, so that a link in its place is not followed.
  fs.rmSync(path, { force: true })
  fs.writeFileSync(path, Buffer.concat([checksum, code]), { flag: 'wx', mode: 0o600 })
}

function saveWhenWarm(script: Script, cache: Cache): void {
  const save = (exitCode: number): void => {
    process.off('exit', save)
    try {
      // A failed command has often run little code. Another process may have saved already.
      if (exitCode === 0 && read(cache) === undefined) write(cache, script.createCachedData())
    } catch {
      // The next process compiles again.
    }
  }
  process.on('exit', save)
  setTimeout(save, warmAfterMs, 0).unref()
}
