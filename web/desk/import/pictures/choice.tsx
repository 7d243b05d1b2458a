/** Before an import: which of the pictures that its file names are to be loaded, and from where. */
import { countToLoad, picturesOf } from '../../../../seller/import/pictures/send.ts'
import { hostOf } from '../../../../seller/import/pictures/sources.ts'
import type { Gallery } from '../../../../seller/import/plan/types.ts'
import { counted, listed } from '../../../kit/words.ts'
import { Option } from '../summary.tsx'

export type PictureChoices = {
  /** For listings that have fewer than the file names. */
  readonly loadsPictures: boolean
  readonly replacesPictures: boolean
}

const HOSTS_SHOWN_MAX = 3

const lacksSome = (gallery: Gallery): boolean => picturesOf(gallery).length < gallery.sources.length

/** An export names the pictures by their paths, so it is known whether they are the same. */
function mayDiffer(gallery: Gallery): boolean {
  const [present, { sources }] = [picturesOf(gallery), gallery]
  const isSame =
    sources.length === present.length && present.every((path, at) => sources[at]?.endsWith(path))
  return present.length > 0 && !isSame
}

export function galleriesToLoad(all: readonly Gallery[], choices: PictureChoices): Gallery[] {
  const { loadsPictures, replacesPictures } = choices
  return all.filter(
    (one) => (loadsPictures && lacksSome(one)) || (replacesPictures && mayDiffer(one)),
  )
}

type Props = {
  readonly galleries: readonly Gallery[]
  readonly choices: PictureChoices
  readonly onChange: (changed: Partial<PictureChoices>) => void
}

export function PictureChoice({ galleries, choices, onChange }: Props) {
  const lacking = galleries.filter(lacksSome)
  const replaceable = galleries.filter(mayDiffer)
  return (
    <>
      {lacking.length > 0 && (
        <Option isOn={choices.loadsPictures} onChange={(isOn) => onChange({ loadsPictures: isOn })}>
          Load {counted(countToLoad(lacking), 'picture')} from {placesOf(lacking)}
        </Option>
      )}
      {replaceable.length > 0 && (
        <Option
          isOn={choices.replacesPictures}
          onChange={(isOn) => onChange({ replacesPictures: isOn })}
        >
          Replace the pictures of {counted(replaceable.length, 'listing')} with those of the file
        </Option>
      )}
    </>
  )
}

function placesOf(galleries: readonly Gallery[]): string {
  const places = new Set(galleries.flatMap(({ sources }) => sources.map(hostOf)))
  const hosts = [...places].filter((host) => host !== undefined)
  const others = hosts.length - HOSTS_SHOWN_MAX
  return listed([
    ...hosts.slice(0, HOSTS_SHOWN_MAX),
    ...(others > 0 ? [counted(others, 'other host')] : []),
    ...(places.has(undefined) ? ['a folder that you choose afterwards'] : []),
  ])
}
