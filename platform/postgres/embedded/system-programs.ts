/**
 * Finds PostgreSQL's programs where Linux distributions and conda install them, so that their
 * security updates apply.
 */
import { execFile } from 'node:child_process'
import { access } from 'node:fs/promises'
import { delimiter, dirname, join } from 'node:path'
import { promisify } from 'node:util'

/**
 * The folder of `postgres` and `initdb`, and their version. Undefined unless there is one of this
 * major version, with pg_trgm. Data of older versions has indexes of that extension.
 */
export async function findSystemPrograms(
  major: string,
  path = process.env.PATH ?? '',
): Promise<{ readonly bin: string; readonly version: string } | undefined> {
  const installed = [`/usr/lib/postgresql/${major}/bin`, `/usr/pgsql-${major}/bin`]
  const folders = [...path.split(delimiter).filter((folder) => folder !== ''), ...installed]
  for (const bin of folders) {
    const version = await versionIn(bin)
    if (version?.split('.')[0] === major && (await hasTrigrams(bin))) return { bin, version }
  }
  return undefined
}

async function versionIn(bin: string): Promise<string | undefined> {
  try {
    await access(join(bin, 'initdb'))
    const { stdout } = await promisify(execFile)(join(bin, 'postgres'), ['--version'])
    return /\d+(\.\d+)?/.exec(stdout)?.[0]
  } catch {
    return undefined // There is no PostgreSQL, or it does not run here.
  }
}

/** Some distributions have it in a package of its own. */
async function hasTrigrams(bin: string): Promise<boolean> {
  // Debian has the programs in /usr/lib, and this in /usr/share.
  const shares = [join(dirname(bin), 'share'), dirname(bin).replace('/lib/', '/share/')]
  const found = shares.map((share) => access(join(share, 'extension', 'pg_trgm.control')))
  return (await Promise.allSettled(found)).some(({ status }) => status === 'fulfilled')
}
