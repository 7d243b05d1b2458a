/** The picture of an item, and its votes. */
import { ThumbsDown, ThumbsUp } from 'lucide-preact'
import { useState } from 'preact/hooks'
import { thumbnailUrl } from '../../common/pictures.ts'
import type { ItemBody } from '../../roles/api/bodies.ts'
import { categoryName, serverInUse, servers } from './market.ts'
import { symbolFor } from './symbols.ts'
import { useWithheld } from './withheld.ts'

/**
 * How wide the style sheets make a picture, and which thumbnails a browser may choose from. Rows and
 * tiles stop at two pixels for each CSS pixel: three would double the bytes, and hardly look sharper.
 */
const looks = {
  row: { sizes: '5.5rem', sides: [200] },
  tile: {
    sizes: '(width < 34rem) calc(50vw - 1.5rem), (width < 45rem) 31vw, 12.5rem',
    sides: [200, 400],
  },
  large: {
    sizes: '(width < 44rem) calc(100vw - 2rem), min(50vw - 2rem, 35rem)',
    sides: [400, 800],
  },
} as const

/** Our clients shrink a picture to this side. Pages do not know that of a given one. */
const USUAL_SIDE_PIXELS = 1_200

function srcsetOf(url: string, look: keyof typeof looks): string {
  const thumbnails = looks[look].sides.map((side) => `${thumbnailUrl(url, side)} ${side}w`)
  return [...thumbnails, ...(look === 'large' ? [`${url} ${USUAL_SIDE_PIXELS}w`] : [])].join(', ')
}

type Props = {
  /** Undefined: it is not loaded yet. */
  readonly item: Pick<ItemBody, 'name' | 'category' | 'keywords' | 'picture' | 'hidden'> | undefined
  /** Default: small, beside a line of text. */
  readonly look?: keyof typeof looks
  /** Only where the name does not stand beside it. */
  readonly alt?: string
  /** It is loaded even while it is out of sight. */
  readonly isEager?: boolean
}

/** Neighbours get colours that are far apart: this is the golden angle. */
export const hueOf = (category: number): number => (category * 137.5) % 360

/** Without a picture, one is drawn: the category gives the colour, and the words the symbol. */
export function Picture({ item, look = 'row', alt = '', isEager = false }: Props) {
  const [failed, setFailed] = useState<readonly string[]>([])
  const [loadedFrom, setLoadedFrom] = useState<string>()
  const { picture, hidden } = item ?? {}
  // Any server has it. One that hangs gives no error here, but the client leaves it.
  const urls = [loadedFrom, serverInUse.value, ...servers].map(
    (server) => server && picture && server + picture,
  )
  const url = hidden ? undefined : urls.find((one) => one && !failed.includes(one))
  const sized = picture && look !== 'large' ? thumbnailUrl(picture, 400) : picture
  const withheld = useWithheld(sized && !url ? serverInUse.value + sized : undefined)
  if (item === undefined) return <span class="picture" />
  if (withheld) return <img class="picture" alt={alt} src={withheld} />
  if (url) {
    return (
      <img
        class="picture"
        alt={alt}
        loading={isEager ? 'eager' : 'lazy'}
        sizes={looks[look].sizes}
        srcset={srcsetOf(url, look)}
        // Last, because some browsers begin to load it as soon as it is set.
        src={url}
        onLoad={() => setLoadedFrom(new URL(url).origin)}
        onError={() => setFailed([...failed, url])}
      />
    )
  }
  const { name, category, keywords } = item
  const Icon = symbolFor([...keywords, name, categoryName(category)])
  return (
    <span class="picture drawn" style={{ '--hue': hueOf(category) }}>
      <Icon strokeWidth={1.25} />
    </span>
  )
}

export function Votes({ up, down }: ItemBody['feedback']) {
  if (up + down === 0) return null
  return (
    <span class="votes" role="img" aria-label={`Ratings: ${up} up, ${down} down`}>
      <ThumbsUp size={14} /> {up}
      <ThumbsDown size={14} /> {down}
    </span>
  )
}

/** `92 %`. Undefined without votes. */
export function shareUp({ up, down }: ItemBody['feedback']): string | undefined {
  return up + down === 0 ? undefined : `${Math.floor((100 * up) / (up + down))} %`
}
