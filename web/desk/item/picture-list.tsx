/** The pictures in a form. They are added, moved and removed here, and sent with the rest. */
import { ArrowLeft, ArrowRight, ImagePlus, X } from 'lucide-preact'
import { useEffect, useRef } from 'preact/hooks'
import { PICTURES_MAX } from '../../../common/listings.ts'
import { Button } from '../../kit/components.tsx'
import { whenPicked } from '../../kit/files.tsx'
import { useAction } from '../../kit/loading.tsx'
import { Picture } from '../../kit/picture.tsx'
import { counted, isolated, problemText } from '../../kit/words.ts'
import { shrink } from '../../kit/shrink.ts'
import type { DraftPicture } from './draft.ts'

type Pictures = readonly DraftPicture[]

/** Makes files small, one after the other. A form cannot be saved while it `isBusy`. */
export function usePictureFiles(pictures: Pictures, onChange: (pictures: Pictures) => void) {
  const { isBusy, error, run } = useAction()
  const latest = useRef(pictures)
  latest.current = pictures
  const urls = useRef<string[]>([])
  useEffect(() => () => urls.current.forEach(URL.revokeObjectURL), [])
  async function addOne(file: File): Promise<void> {
    const base64 = await shrink(file)
    if (latest.current.some((one) => typeof one !== 'string' && one.base64 === base64)) return
    const url = URL.createObjectURL(file)
    urls.current.push(url)
    latest.current = [...latest.current, { base64, url }]
    onChange(latest.current)
  }
  const add = (files: readonly File[]) =>
    run(async () => {
      const problems: string[] = []
      for (const file of files) {
        const leaveOut = (why: string) =>
          problems.push(`${isolated(file.name)} is left out. ${why}`)
        if (latest.current.length < PICTURES_MAX)
          await addOne(file).catch((error) => leaveOut(problemText(error)))
        else leaveOut(`A product has at most ${counted(PICTURES_MAX, 'picture')}.`)
      }
      if (problems.length > 0) throw new Error(problems.join(' '))
    })
  return { pictures, onChange, isBusy, error, add }
}

const keyOf = (picture: DraftPicture): string =>
  typeof picture === 'string' ? picture : picture.url

export function PictureList({ files }: { readonly files: ReturnType<typeof usePictureFiles> }) {
  const { pictures, onChange, isBusy, error, add } = files
  return (
    <div class="field">
      <strong class="label">Pictures</strong>
      <ul class="picture-list">
        {pictures.map((picture, place) => (
          <Entry key={keyOf(picture)} {...{ picture, place, pictures, onChange }} />
        ))}
        {pictures.length < PICTURES_MAX && (
          <li class="picture-input more">
            {isBusy ? <span class="spinner" /> : <ImagePlus size={24} />}
            <small>Add pictures</small>
            <input
              type="file"
              accept="image/*"
              multiple
              aria-label="Add pictures"
              onClick={(event) => isBusy && event.preventDefault()}
              onChange={whenPicked((_, all) => add(all))}
            />
          </li>
        )}
      </ul>
      <small class={error ? 'bad-text' : 'muted'} aria-live="polite">
        {error
          ? problemText(error)
          : `Up to ${PICTURES_MAX}, of any size. Lists and shared links show the first.`}
      </small>
    </div>
  )
}

type EntryProps = {
  readonly picture: DraftPicture
  readonly place: number
  readonly pictures: Pictures
  onChange(pictures: Pictures): void
}

function Entry({ picture, place, pictures, onChange }: EntryProps) {
  const name = `picture ${place + 1}`
  const others = pictures.toSpliced(place, 1)
  const moveTo = (to: number) => ({
    isOff: to < 0 || to >= pictures.length,
    onClick: () => onChange(others.toSpliced(to, 0, picture)),
  })
  return (
    <li>
      {typeof picture === 'string' ? (
        <Picture item={{ name, category: 0, keywords: [], picture }} look="tile" alt={name} />
      ) : (
        <img class="picture" src={picture.url} alt={name} />
      )}
      <div class="moves">
        <Button
          look="quiet"
          icon={ArrowLeft}
          label={`Move ${name} forward`}
          {...moveTo(place - 1)}
        />
        <Button look="quiet" icon={X} label={`Remove ${name}`} onClick={() => onChange(others)} />
        <Button look="quiet" icon={ArrowRight} label={`Move ${name} back`} {...moveTo(place + 1)} />
      </div>
    </li>
  )
}
