/**
 * Runs a program that scripts/bundle.mjs has built. If NODE_COMPILE_CACHE names a folder, its
 * compiled code is kept there. Node's own cache needs Node 22, and has only the top level of each
 * file. This one has every function that a process has run, and saves a quarter of its start.
 */
import type { Script } from 'node:vm'

// An import of Node's own modules would load all that they offer.
const fs = process.getBuiltinModule('fs')
const { dirname } = process.getBuiltinModule('path')
const { crc32 } = process.getBuiltinModule('zlib')

/** A server has answered its first requests by then. */
const warmAfterMs = 20_000
const checksumBytes = 4

/** Its imports are relative to this file. */
type Program = (meta: ImportMeta, importModule: (name: string) => unknown) => Promise<void>

/** `meta` is that of the file NAME.js. The code is in NAME.bundle.cjs. */
export async function runBundle(meta: ImportMeta): Promise<void> {
  const filename = meta.filename.replace(/js$/, 'bundle.cjs')
  const source = fs.readFileSync(filename)
  const path = cachePath(filename)
  const cachedData = path === undefined ? undefined : readCache(path, source)
  const { Script } = process.getBuiltinModule('vm')
  const script = new Script(source.toString('latin1'), {
    filename,
    ...(cachedData && { cachedData }),
  })
  if (path !== undefined && script.cachedDataRejected !== false) {
    saveWhenWarm(script, path, crc32(source))
  }
  await (script.runInThisContext() as Program)(meta, (name) => import(name))
}

/** Each command of `./agora` runs other functions, and so has its own file. */
function cachePath(filename: string): string | undefined {
  const { NODE_COMPILE_CACHE: folder, NODE_DISABLE_COMPILE_CACHE: isOff } = process.env
  if (!folder || isOff) return undefined
  const { version, execArgv, argv } = process
  const key = crc32([filename, argv[2], version, execArgv, process.getuid?.()].join(' '))
  return `${folder}/agora-${key.toString(16)}`
}

/** V8 notices neither a damaged file, nor another source of the same length. */
function readCache(path: string, source: Buffer): Buffer | undefined {
  try {
    const file = fs.readFileSync(path)
    const code = file.subarray(checksumBytes)
    return file.readUInt32BE() === crc32(code, crc32(source)) ? code : undefined
  } catch {
    return undefined
  }
}

function saveWhenWarm(script: Script, path: string, sourceChecksum: number): void {
  const save = (exitCode: number): void => {
    process.off('exit', save)
    // A command that fails has often not come far.
    if (exitCode !== 0) return
    const code = script.createCachedData()
    const checksum = Buffer.alloc(checksumBytes)
    checksum.writeUInt32BE(crc32(code, sourceChecksum))
    try {
      fs.mkdirSync(dirname(path), { recursive: true, mode: 0o700 })
      fs.writeFileSync(path, Buffer.concat([checksum, code]), { mode: 0o600 })
    } catch {
      // The next process compiles again.
    }
  }
  process.on('exit', save)
  setTimeout(save, warmAfterMs, 0).unref()
}
