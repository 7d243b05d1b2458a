/** The pictures of an import. A page may not load addresses, so the seller chooses the files. */
import { countToLoad, type LoadPicture, NoPicture } from '../../seller/import/pictures/send.ts'
import type { Gallery } from '../../seller/import/plan/plan.ts'
import { Field } from '../kit/components.tsx'
import { counted } from '../kit/words.ts'
import { shrink } from './pictures.tsx'

export type PictureFiles = { readonly has: (source: string) => boolean; readonly load: LoadPicture }

/** A path or an address means the file with the name at its end. */
export function pictureFiles(files: readonly File[]): PictureFiles {
  const byName = new Map(
    files.flatMap((file) =>
      [file.name, encodeURI(file.name)].map((name) => [name.toLowerCase(), file] as const),
    ),
  )
  const find = (source: string): File | undefined => {
    const path = /^https?:/i.test(source) ? source.replace(/[?#].*/, '') : source
    return byName.get(path.replace(/.*[/\\]/, '').toLowerCase())
  }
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
  const hint =
    `The file names ${counted(named, 'picture')}, and you have chosen ${found} of them. ` +
    'This page takes files of the same names from your computer. ' +
    'To load them from their addresses, use: ./agora seller import FILE --pictures'
  return (
    <Field
      label="Picture files"
      hint={hint}
      type="file"
      accept="image/*"
      multiple
      onChange={(event) => onChoose(pictureFiles([...(event.currentTarget.files ?? [])]))}
    />
  )
}
