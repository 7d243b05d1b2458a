/** The pictures of an item: one large, which a finger can swipe, and all of them small below it. */
import { useRef, useState } from 'preact/hooks'
import type { ItemBody } from '../../../roles/api/bodies.ts'
import { Picture } from '../../kit/picture.tsx'

export function Gallery({ item, name }: { readonly item: ItemBody; readonly name: string }) {
  const { pictures = [] } = item
  const slides = useRef<HTMLDivElement>(null)
  const [shown, setShown] = useState(0)
  if (pictures.length < 2) {
    return (
      <div class="gallery">
        <Picture item={item} look="large" alt={name} isEager />
      </div>
    )
  }
  const show = (place: number): void =>
    slides.current?.scrollTo({ left: place * slides.current.clientWidth })
  return (
    <div class="gallery">
      <div
        ref={slides}
        class="slides"
        // biome-ignore lint/a11y/noNoninteractiveTabindex: the arrow keys scroll it
        tabIndex={0}
        onScroll={({ currentTarget: { scrollLeft, clientWidth } }) =>
          setShown(Math.round(scrollLeft / clientWidth))
        }
      >
        {pictures.map((picture, place) => (
          <Picture
            key={picture}
            item={{ ...item, picture }}
            look="large"
            alt={`${name} (${place + 1})`}
            isEager
          />
        ))}
      </div>
      <div class="thumbnails">
        {pictures.map((picture, place) => (
          <button
            key={picture}
            type="button"
            aria-label={`Show picture ${place + 1} of ${pictures.length}`}
            aria-pressed={place === shown}
            onClick={() => show(place)}
          >
            <Picture item={{ ...item, picture }} />
          </button>
        ))}
      </div>
    </div>
  )
}
