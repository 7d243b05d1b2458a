/** A filled marketplace, with a seller and a buyer who are logged in at the command line. */
import { execFile } from 'node:child_process'
import { mkdtempSync, rmSync, writeFileSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { promisify } from 'node:util'
import { demoPassword } from '../../../operations/demo/items.ts'
import { password } from '../../../operations/demo/people.ts'
import { assetPath } from '../../../platform/assets.ts'
import type { Scope } from '../benchmark.ts'
import { type Size, startFilled } from '../history/fill.ts'
import { NewCluster, type Target } from '../marketplace/cluster.ts'
import { smallestFlags } from '../marketplace/two-sizes.ts'

/** The seller has all sales, and the first 10,000 items. */
export const logins = {
  seller: { username: 'warehouse-1', password: demoPassword },
  buyer: { username: 'buyer-1', password },
} as const

export type Side = {
  readonly cluster: NewCluster
  readonly target: Target
  readonly basePort: number
  readonly scope: Scope
  /** For the files that commands read and write. */
  readonly folder: string
  /** 1, 2, 3 and so on, for commands that can use an id only once. */
  nextNumber(): number
  /** Runs `./agora` in `folder`, and resolves with its time in ms. Rejects if it fails. */
  time(words: string, about?: NewCluster): Promise<number>
}

export function newSurveyedCluster(scope: Scope): NewCluster {
  const flags = [...smallestFlags, '--portals', '1']
  return new NewCluster(scope, { flags, settings: { GROUP_CHECK_INTERVAL_MS: '0' } })
}

/** Leaves the marketplace paused. */
export async function openSide(size: Size, basePort: number, scope: Scope): Promise<Side> {
  const folder = mkdtempSync(join(tmpdir(), 'agora-commands-'))
  scope.stops.add(() => rmSync(folder, { recursive: true, force: true }))
  const cluster = newSurveyedCluster(scope)
  const target = await startFilled(cluster, { ...size, basePort }, scope.signal)
  const time: Side['time'] = async (words, about = cluster) => {
    const env = { ...about.environment, XDG_STATE_HOME: folder }
    const options = { cwd: folder, env, signal: scope.signal, maxBuffer: Number.POSITIVE_INFINITY }
    const startedAtMs = performance.now()
    await promisify(execFile)(assetPath('agora'), words.split(' '), options)
    return performance.now() - startedAtMs
  }
  for (const [role, login] of Object.entries(logins)) {
    writeFileSync(join(folder, 'password'), login.password)
    await time(`${role} login ${login.username} --stay --password-file password`)
  }
  await cluster.pause()
  let number = 0
  return { cluster, target, basePort, scope, folder, nextNumber: () => ++number, time }
}
