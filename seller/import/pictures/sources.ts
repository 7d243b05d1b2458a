/** Finds the pictures that a catalogue names among the files that a seller has chosen in a browser. */

/** Undefined: it is no address with http or https. */
export function hostOf(source: string): string | undefined {
  return /^https?:\/\//i.test(source) && URL.canParse(source) ? new URL(source).host : undefined
}

/** The file's name first, and then its folders, the innermost first. */
function partsOf(source: string): string[] {
  const path = hostOf(source) === undefined ? source : decoded(source.replace(/[?#].*/, ''))
  const parts = path.normalize().toLowerCase().split(/[/\\]/)
  return parts.filter((part) => part !== '' && part !== '.').reverse()
}

function decoded(address: string): string {
  try {
    return decodeURIComponent(address)
  } catch {
    return address
  }
}

const endOf = (parts: readonly string[], length: number): string => parts.slice(0, length).join('/')

/**
 * For each source that shares its file's name with another one: how many parts at the end of its path
 * tell it from all the others. That is 2 for `mug/1.png` beside `tray/1.png`.
 */
export function depthsOf(sources: Iterable<string>): Map<string, number> {
  const depths = new Map<string, number>()
  let open = [...new Set(sources)].map((source) => ({ source, parts: partsOf(source) }))
  for (let depth = 1; open.length > 0; depth += 1) {
    open = [...Map.groupBy(open, ({ parts }) => endOf(parts, depth)).values()].flatMap((alike) => {
      const path = alike[0].parts.join('/')
      return alike.every(({ parts }) => parts.join('/') === path) ? [] : alike
    })
    for (const { source } of open) depths.set(source, depth + 1)
  }
  return depths
}

/** Finds the file whose path has the longest end in common with a source, if only one has. */
export function fileFinder<Chosen>(
  files: Iterable<Chosen>,
  pathOf: (file: Chosen) => string,
): (source: string, depth?: number) => Chosen | undefined {
  const ends = [...files].flatMap((file) => {
    const parts = partsOf(pathOf(file))
    return parts.map((_, at) => ({ file, end: endOf(parts, at + 1) }))
  })
  const byEnd = Map.groupBy(ends, ({ end }) => end)
  return (source, depth = 1) => {
    const parts = partsOf(source)
    for (let length = parts.length; length >= Math.min(depth, parts.length); length -= 1) {
      const found = byEnd.get(endOf(parts, length))
      if (found !== undefined) return found.length === 1 ? found[0].file : undefined
    }
    return undefined
  }
}
