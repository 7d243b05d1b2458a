/** The picture of an item, and its votes. */
import { ThumbsDown, ThumbsUp } from 'lucide-preact'
import { useState } from 'preact/hooks'
import type { ItemBody } from '../../roles/api/bodies.ts'
import { categoryName, serverInUse, servers } from './market.ts'
import { symbolFor } from './symbols.ts'

type Props = {
  /** Undefined: it is not loaded yet. */
  readonly item: Pick<ItemBody, 'name' | 'category' | 'keywords' | 'picture'> | undefined
  /** Only where the name does not stand beside it. */
  readonly alt?: string
  /** It is loaded even while it is out of sight. */
  readonly isEager?: boolean
}

/** Neighbours get colours that are far apart: this is the golden angle. */
export const hueOf = (category: number): number => (category * 137.5) % 360

/** Without a picture, one is drawn: the category gives the colour, and the words the symbol. */
export function Picture({ item, alt = '', isEager = false }: Props) {
  const [failed, setFailed] = useState<readonly string[]>([])
  const [loadedFrom, setLoadedFrom] = useState<string>()
  if (item === undefined) return <span class="picture" />
  const { name, category, keywords, picture } = item
  // Any server has it. One that hangs gives no error here, but the client leaves it.
  const urls = [loadedFrom, serverInUse.value, ...servers].map(
    (server) => server && picture && server + picture,
  )
  const url = urls.find((one) => one && !failed.includes(one))
  if (url) {
    return (
      <img
        class="picture"
        src={url}
        alt={alt}
        loading={isEager ? 'eager' : 'lazy'}
        onLoad={() => setLoadedFrom(new URL(url).origin)}
        onError={() => setFailed([...failed, url])}
      />
    )
  }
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
    <span class="votes" role="img" aria-label={`Votes: ${up} up, ${down} down`}>
      <ThumbsUp size={14} /> {up}
      <ThumbsDown size={14} /> {down}
    </span>
  )
}

/** `92 %`. Undefined without votes. */
export function shareUp({ up, down }: ItemBody['feedback']): string | undefined {
  return up + down === 0 ? undefined : `${Math.floor((100 * up) / (up + down))} %`
}
