/** `./agora --version`: which Agora this is. */
import { spawnSync } from 'node:child_process'
import { existsSync, readFileSync } from 'node:fs'
import { assetPath, isPackage, packageRoot, packedMark } from '../platform/assets.ts'
import { stateVersion } from '../replication/state-machine/versions.ts'

/** `git archive` puts the commit here (.gitattributes). From GitHub, npm fetches such an archive. */
const archivedCommit = '$Format:%H$'
const shownDigits = 12

/** `agora 0.3.0, commit 56a6afd01234, data version 10` */
export function describeVersion(): string {
  const { version } = JSON.parse(readFileSync(assetPath('package.json'), 'utf8'))
  const commit = isPackage ? readFileSync(packedMark, 'utf8') : describeCommit(packageRoot)
  return `agora ${version}, commit ${commit}, data version ${stateVersion}`
}

/** Of the sources in this folder: `56a6afd01234`, `56a6afd01234 with changes` or `unknown`. */
export function describeCommit(folder: string): string {
  // git would name the commit of a project around this folder.
  if (!existsSync(`${folder}/.git`)) {
    return archivedCommit.startsWith('$') ? 'unknown' : archivedCommit.slice(0, shownDigits)
  }
  const git = (...words: string[]): string | undefined => {
    const argv = ['--no-optional-locks', ...words]
    const { status, stdout } = spawnSync('git', argv, { cwd: folder, encoding: 'utf8' })
    return status === 0 ? stdout : undefined
  }
  const commit = git('rev-parse', '--verify', 'HEAD')?.slice(0, shownDigits)
  const changes = git('status', '--porcelain', '--untracked-files=no')
  if (commit === undefined || changes === undefined) return 'unknown'
  return changes === '' ? commit : `${commit} with changes`
}
