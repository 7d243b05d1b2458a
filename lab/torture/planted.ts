/**
 * Bugs that a torture run must find. Production code has no switches for them: they are edits to a
 * temporary copy of the project, which is built, run and deleted again.
 */
import { spawn } from 'node:child_process'
import { once } from 'node:events'
import {
  chmodSync,
  cpSync,
  mkdtempDisposableSync,
  readFileSync,
  symlinkSync,
  writeFileSync,
} from 'node:fs'
import { tmpdir } from 'node:os'
import { join, relative } from 'node:path'
import { packageRoot } from '../../platform/assets.ts'
import { stopSignals } from './cluster/namespaces.ts'
import { type SourceEdit, withEdit } from './source-edit.ts'

type PlantedBug = { readonly about: string; readonly edits: readonly SourceEdit[] }

export const plantedBugs = {
  'not-durable': {
    about: 'replicas answer before a write is durable; needs --hosts',
    edits: [
      {
        file: 'replication/storage/journal.ts',
        find: 'O_RDWR | O_CREAT | O_DSYNC | O_NOFOLLOW',
        replace: 'O_RDWR | O_CREAT | (O_DSYNC & 0) | O_NOFOLLOW',
      },
    ],
  },
  'no-barrier': {
    about: 'reads do not wait for their barrier',
    edits: [
      {
        file: 'replication/replica/write-and-read.ts',
        find: 'if (!isKnown) await inSpan(',
        replace: 'if (!isKnown && deadline.atUnixMs < 0) await inSpan(',
      },
    ],
  },
  'released-twice': {
    about: 'a reservation is released twice, and gives its units back both times',
    edits: [
      {
        file: 'purchases/groups/owners.ts',
        find: "        const outcome = step === 'confirm' ? 'sold' : 'released'\n",
        replace: `        const outcome = step === 'confirm' ? 'sold' : 'released'
        const again = { context: contextOf('confirm', purchaseId), purchaseId }
        if (step === 'release') await group.release(again, { deadline })\n`,
      },
      {
        file: 'db-products/reservations/holds.ts',
        find: "  if (reservation.state === 'released') return succeed(viewOf(reservation))\n",
        replace: `  if (reservation.state === 'released') {
    for (const { serial, quantity } of ownOf(reservation.lines)) {
      await moveUnits(serial, { held: 0, forSale: quantity }, tables)
    }
    return succeed(viewOf(reservation))
  }\n`,
      },
    ],
  },
  'key-forgotten': {
    about: 'idempotency keys are forgotten after a minute',
    edits: [
      {
        file: 'replication/state-machine/group-time.ts',
        find: 'forgetTimeMs(time) + retentionMs[retention] + copyAgeMaxMs + slackMs',
        replace: 'forgetTimeMs(time) + Math.min(retentionMs[retention], slackMs)',
      },
      {
        file: 'replication/state-machine/group-time.ts',
        find: 'time.gapToMs + copyAgeMaxMs + slackMs',
        replace: 'time.gapToMs',
      },
    ],
  },
} as const satisfies Record<string, PlantedBug>

export type BugName = keyof typeof plantedBugs

/** The copy has the whole project, but not your settings, your data or what was built. */
export const isCopied = (path: string): boolean =>
  !/^(\.git$|\.env$|\.agora|\.preparing$|node_modules$|dist$|torture-)/.test(path)

/** Runs ./agora with these words in a copy that has the bug. Resolves with its exit code. */
export async function runWithBug(name: BugName, words: readonly string[]): Promise<number> {
  using folder = mkdtempDisposableSync(join(tmpdir(), 'agora-planted-bug-'))
  const copy = folder.path
  const filter = (path: string): boolean => isCopied(relative(packageRoot, path))
  cpSync(packageRoot, copy, { recursive: true, preserveTimestamps: true, filter })
  // PostgreSQL runs as another user.
  chmodSync(copy, 0o755)
  symlinkSync(join(packageRoot, 'node_modules'), join(copy, 'node_modules'))
  for (const edit of plantedBugs[name].edits) {
    const path = join(copy, edit.file)
    writeFileSync(path, withEdit(readFileSync(path, 'utf8'), edit))
  }
  const child = spawn(join(copy, 'agora'), words, { stdio: 'inherit' })
  for (const signal of stopSignals) process.on(signal, () => child.kill())
  const [code] = await once(child, 'exit')
  return code ?? 1
}
