/** Finds out whether a folder belongs on a disk that is not mounted. */
import { readlinkSync, realpathSync } from 'node:fs'
import { basename, dirname, join, resolve } from 'node:path'
import { readOrEmpty } from '../../../platform/missing-files.ts'

/** Both in the format of fstab(5). */
export type MountTables = { readonly wanted: string; readonly mounted: string }

/** Linux follows no more, either. */
const LINKS_MAX = 40

/** Not the mounts of this process: ReadWritePaths makes a mount point of a service's folder. */
function tablesOfMachine(): MountTables {
  return { wanted: readOrEmpty('/etc/fstab'), mounted: readOrEmpty('/proc/1/mounts') }
}

/** A mount point of /etc/fstab at or above `path` that has nothing mounted. Undefined: none. */
export function missingMount(path: string, tables = tablesOfMachine()): string | undefined {
  const mounted = mountPointsIn(tables.mounted)
  // Some systems have no /proc, or hide the processes of other users.
  if (mounted.length === 0) return undefined
  const real = withoutLinks(path)
  return mountPointsIn(tables.wanted)
    .map((point) => withoutLinks(point))
    .find((point) => `${real}/`.startsWith(`${point}/`) && !mounted.includes(point))
}

function mountPointsIn(table: string): string[] {
  const decoded = (field: string): string =>
    field.replace(/\\([0-7]{3})/g, (_, octal) => String.fromCharCode(Number.parseInt(octal, 8)))
  return (table.match(/(?<=^[ \t]*[^#\s]\S*[ \t]+)\/\S*/gm) ?? []).map(decoded)
}

/** Where an absolute path leads, also if nothing is there, as behind a link to a missing disk. */
export function withoutLinks(path: string, linksLeft = LINKS_MAX): string {
  try {
    return realpathSync(path)
  } catch {
    const here = join(withoutLinks(dirname(path), linksLeft), basename(path))
    const target = linksLeft > 0 ? targetOf(here) : undefined
    return target === undefined ? here : withoutLinks(resolve(dirname(here), target), linksLeft - 1)
  }
}

function targetOf(link: string): string | undefined {
  try {
    return readlinkSync(link)
  } catch {
    return undefined
  }
}
