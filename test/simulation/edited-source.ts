/**
 * Plants bugs in a protocol core, to prove that the simulator's checks find them. A bug is a list
 * of edits to the sources of the core. Production code has no switches for it: the edits are made
 * in memory, while the core is bundled.
 *
 * To add a bug, add its edits to the list of its protocol, for example in raft/bugs.ts. Copy `find`
 * from the source; it may span lines. If that text no longer occurs exactly once, importing the bug
 * fails and says so. Then copy the text again. To run a protocol with a bug, see
 * SimulatedProtocol.withBug(). Its test needs a seed that finds it: see ../seeds/pinned.ts.
 */
import { readFileSync } from 'node:fs'
import { dirname, join, resolve } from 'node:path'
import { build } from 'esbuild'
import { type SourceEdit, withEdit } from '../../lab/torture/source-edit.ts'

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
  const entry = join(root, core)
  const edited = new Map<string, string>()
  for (const edit of edits) {
    const path = join(dirname(entry), edit.file)
    edited.set(path, withEdit(edited.get(path) ?? readFileSync(path, 'utf8'), edit))
  }
  // Without a name, each line of a stack trace would repeat the whole code.
  const code = `${await bundle(entry, edited)}\n//# sourceURL=planted-bug.js`
  const url = `data:text/javascript;base64,${Buffer.from(code).toString('base64')}`
  return (await import(url)) as Module
}

/** `edited`: by path, the sources to take instead of the files. */
async function bundle(entry: string, edited: ReadonlyMap<string, string>): Promise<string> {
  const { outputFiles } = await build({
    entryPoints: [entry],
    bundle: true,
    platform: 'node',
    format: 'esm',
    target: 'node26',
    logLevel: 'silent',
    write: false,
    plugins: [
      {
        name: 'edited sources',
        setup: ({ onLoad }) =>
          onLoad({ filter: /\.ts$/ }, ({ path }) => {
            const contents = edited.get(path)
            return contents === undefined ? undefined : { contents, loader: 'ts' }
          }),
      },
    ],
  })
  return outputFiles.map(({ text }) => text).join('')
}
