/**
 * Plants bugs in a protocol core, to prove that the simulator's checks find them. A bug is a list
 * of edits to the sources of the core. Production code has no switches for it: the edits are made
 * in a temporary copy, which is compiled, imported and deleted again.
 *
 * To add a bug, add its edits to the list of its protocol, for example in raft/bugs.ts. Copy `find`
 * from the source; it may span lines. If that text no longer occurs exactly once, importing the bug
 * fails and says so. Then copy the text again. To run a protocol with a bug, see
 * SimulatedProtocol.withBug().
 */
import { spawnSync } from 'node:child_process'
import { cpSync, mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { dirname, join, resolve } from 'node:path'
import { pathToFileURL } from 'node:url'

/** `file` is relative to the folder of the core. The edited copy is not type-checked. */
export type SourceEdit = {
  readonly file: string
  readonly find: string
  readonly replace: string
}

/** The sources, also when this runs from dist/. */
const root = resolve(
  import.meta.dirname,
  import.meta.filename.endsWith('.ts') ? '../..' : '../../..',
)

/** Imports a core, for example 'replication/raft/core.ts', as it would be with these edits. */
export async function importEdited<Module>(
  core: string,
  edits: readonly SourceEdit[],
): Promise<Module> {
  const copy = mkdtempSync(join(tmpdir(), 'agora-planted-bug-'))
  try {
    for (const part of ['common', 'replication', 'package.json']) {
      cpSync(join(root, part), join(copy, part), { recursive: true })
    }
    for (const edit of edits) applyEdit(edit, join(copy, dirname(core)))
    compile(copy, core)
    const compiled = join(copy, 'dist', core.replace(/\.ts$/, '.js'))
    return (await import(pathToFileURL(compiled).href)) as Module
  } finally {
    rmSync(copy, { recursive: true, force: true })
  }
}

export function applyEdit({ file, find, replace }: SourceEdit, folder: string): void {
  const path = join(folder, file)
  const parts = readFileSync(path, 'utf8').split(find)
  if (parts.length !== 2) {
    const times = parts.length - 1
    throw new Error(
      `A planted bug edits ${file} where it says ${JSON.stringify(find)}. That text must occur ` +
        `exactly once there, and occurs ${times} times. Adapt the bug to the changed source.`,
    )
  }
  writeFileSync(path, parts.join(replace))
}

function compile(copy: string, core: string): void {
  const config = {
    extends: join(root, 'tsconfig.json'),
    compilerOptions: { rootDir: '.', outDir: 'dist', types: [], noCheck: true, sourceMap: false },
    files: [core],
    include: [],
  }
  writeFileSync(join(copy, 'tsconfig.json'), JSON.stringify(config))
  const compiler = join(root, 'node_modules/typescript/bin/tsc')
  const { status, stdout } = spawnSync(process.execPath, [compiler, '-p', copy], {
    encoding: 'utf8',
  })
  if (status !== 0) throw new Error(`A planted bug does not compile:\n${stdout}`)
}
