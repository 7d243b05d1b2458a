/** The pictures of an import. A page may not load addresses, so the seller chooses the files. */
import { groupBy } from '../../../common/group-by.ts'
import { countToLoad, type LoadPicture, NoPicture } from '../../../seller/import/pictures/send.ts'
import type { Gallery } from '../../../seller/import/plan/types.ts'
import { Field } from '../../kit/components.tsx'
import { counted, isolated } from '../../kit/words.ts'
import { shrink } from '../../kit/shrink.ts'

export type PictureFiles = { readonly has: (source: string) => boolean; readonly load: LoadPicture }

const pathOf = (source: string): string =>
  /^https?:/i.test(source) ? source.replace(/[?#].*/, '') : source
const fileNameOf = (source: string): string =>
  pathOf(source)
    .replace(/.*[/\\]/, '')
    .toLowerCase()

/** The names that several pictures have, in different folders. A browser does not tell the folder. */
function repeatedNames(galleries: readonly Gallery[]): Set<string> {
  const paths = new Set(galleries.flatMap(({ sources }) => sources.map(pathOf)))
  const alike = [...groupBy(paths, fileNameOf)]
  return new Set(alike.flatMap(([name, { length }]) => (length > 1 ? name : [])))
}

/** A path or an address means the file with the name at its end, unless another one has it, too. */
export function pictureFiles(files: readonly File[], galleries: readonly Gallery[]): PictureFiles {
  const byName = new Map(
    files.flatMap((file) =>
      [file.name, encodeURI(file.name)].map((name) => [name.toLowerCase(), file] as const),
    ),
  )
  for (const name of repeatedNames(galleries)) byName.delete(name)
  const find = (source: string): File | undefined => byName.get(fileNameOf(source))
  return {
    has: (source) => find(source) !== undefined,
    async load(source) {
      const file = find(source)
      if (file === undefined) throw new NoPicture('is not among the files that you have chosen')
      return shrink(file).catch((cause) => {
        throw new NoPicture('is not a picture that your browser can read', { cause })
      })
    },
  }
}

type Props = {
  readonly galleries: readonly Gallery[]
  readonly chosen: PictureFiles
  readonly onChoose: (chosen: PictureFiles) => void
}

export function PictureChoice({ galleries, chosen, onChoose }: Props) {
  const named = countToLoad(galleries)
  if (named === 0) return null
  const found = galleries.flatMap(({ sources }) => sources.filter(chosen.has)).length
  const [repeated] = repeatedNames(galleries)
  const hint =
    `The file names ${counted(named, 'picture')}, and you have chosen ${found} of them. ` +
    'This page takes files of the same names from your computer. ' +
    (repeated === undefined
      ? ''
      : `It cannot tell apart those that are called ${isolated(repeated)}. `) +
    'To load them from their folders or addresses, use: ./agora seller import FILE --pictures'
  return (
    <Field
      label="Picture files"
      hint={hint}
      type="file"
      accept="image/*"
      multiple
      onChange={(event) =>
        onChoose(pictureFiles([...(event.currentTarget.files ?? [])], galleries))
      }
    />
  )
}
