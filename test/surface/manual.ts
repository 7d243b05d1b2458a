/** Decides whether the manual of a release shows a name. README.md has the rule for each part. */
import { readdirSync, readFileSync } from 'node:fs'
import { join, matchesGlob } from 'node:path'

export type Manual = {
  /** Whether its code has these words, such as `decide refund`. */
  shows(words: string): boolean
  /** Whether its code or a link names the file with this path from the root. */
  showsFile(path: string): boolean
  /** Whether a page about JSON output names this command, and has this key in its code. */
  showsKey(command: string, key: string): boolean
}

/** For the present checkout. A name that programs use still works if the manual has dropped it. */
export const everything: Manual = { shows: () => true, showsFile: () => true, showsKey: () => true }

/** Whether `text` has `words`, and not only as a part of a longer name. */
export function hasWords(text: string, words: string): boolean {
  const isInName = (place: number): boolean => /[\w-]/.test(text[place] ?? '')
  for (let at = text.indexOf(words); at >= 0; at = text.indexOf(words, at + 1)) {
    if (!isInName(at - 1) && !isInName(at + words.length)) return true
  }
  return false
}

/** docs/internals is for contributors. Operators run the alerts and the dashboard as they are. */
export function readManual(root: string): Manual {
  const pathsIn = (folder: string): string[] =>
    readdirSync(join(root, folder), { recursive: true, encoding: 'utf8' }).map((path) =>
      join(folder, path),
    )
  const read = (path: string): string => readFileSync(join(root, path), 'utf8')
  const pages = ['README.md', ...pathsIn('docs'), ...pathsIn('deploy')].filter(
    (path) => path.endsWith('.md') && !path.startsWith('docs/internals/'),
  )
  const monitoring = pathsIn('deploy/monitoring').map((path) => `~~~\n${read(path)}\n~~~`)
  return manualOf([...pages.map(read), ...monitoring])
}

/** `texts` are Markdown. */
export function manualOf(texts: readonly string[]): Manual {
  const pages = texts.map((text) => ({ text, code: codeOf(text) }))
  const code = pages.map((page) => page.code).join('\n')
  const aboutJson = pages.filter((page) => /--json|-o json/.test(page.code))
  const patterns = code.split('\n').flatMap(filePatternsIn)
  return {
    shows: (words) => hasWords(code, words),
    showsFile: (path) => patterns.some((pattern) => matchesGlob(path, pattern)),
    showsKey: (command, key) =>
      aboutJson.some(
        (page) =>
          hasWords(page.code, key) && command.split(' ').every((word) => hasWords(page.text, word)),
      ),
  }
}

/** The blocks of code, and for each other line its spans of code and the targets of its links. */
function codeOf(text: string): string {
  const inLine = (line: string): string =>
    [...line.matchAll(/`([^`]+)`|\]\(([^)]+)\)/g)].map(([, span, link]) => span ?? link).join(' ')
  // Every second piece is a block.
  const pieces = text.split(/^ *(?:```|~~~).*$/m)
  return pieces
    .map((piece, place) => (place % 2 === 1 ? piece : piece.split('\n').map(inLine).join('\n')))
    .join('\n')
}

/** A file's folder may be another word of the line, as in `protoc -I portals portals.proto`. */
function filePatternsIn(line: string): string[] {
  const words = line.split(/\s+/).map((word) => word.replace(/^(\.\.?\/)+/, ''))
  const files = words.filter((word) => /\.(proto|wsdl)$/.test(word))
  return files.flatMap((file) => [file, ...words.map((folder) => `${folder}/${file}`)])
}
