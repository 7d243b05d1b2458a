/** Warns a seller whose shop's name looks like that of another shop, or of the marketplace. */
import { useEffect, useState } from 'preact/hooks'
import { useLocation } from 'preact-iso/router'
import { isApplicant } from '../../../common/office/standing.ts'
import type { NameCheckBody } from '../../../seller/api/shop.ts'
import { restrictionOf } from '../../kit/account/standing.tsx'
import { Notice } from '../../kit/components.tsx'
import { seller, session } from '../seller.ts'

const TYPING_PAUSE_MS = 400

/** Undefined unless the name looks like another. Nothing depends on it, so a failure says nothing. */
function useLikeness(name: string | undefined): NameCheckBody | undefined {
  // An old name may have characters that are refused in a request.
  const isPresent = name === session.account.value?.name
  const token = session.holder.value?.token
  const [found, setFound] = useState<NameCheckBody>()
  useEffect(() => {
    if (!name?.trim() || token === undefined) return setFound(undefined)
    let isWanted = true
    async function ask(): Promise<void> {
      const check = await seller.checkShopName(isPresent ? undefined : name).catch(() => undefined)
      if (isWanted) setFound(check?.shop || check?.marketplace ? check : undefined)
    }
    const timer = setTimeout(ask, isPresent ? 0 : TYPING_PAUSE_MS)
    return () => {
      isWanted = false
      clearTimeout(timer)
    }
  }, [name, token, isPresent])
  return found
}

function Likeness({ marketplace, shop }: NameCheckBody) {
  return (
    <>
      looks like that of {marketplace === null ? 'another shop' : 'the marketplace'},{' '}
      <bdi>{marketplace ?? shop?.name}</bdi>.
    </>
  )
}

const consequence = 'Buyers may confuse the two, so the marketplace reviews such names.'

/** Stands below the field for the name, and follows what is typed. */
export function NameWarning({ name }: { readonly name: string }) {
  const found = useLikeness(name)
  if (found === undefined) return null
  return (
    <Notice tone="warning">
      <strong>
        This name <Likeness {...found} />
      </strong>{' '}
      {consequence} To stand apart, add something of your own, such as your town.
    </Notice>
  )
}

/** For the present name, however the seller came by it. The shop's own page has `NameWarning`. */
export function NameBanner() {
  const { path } = useLocation()
  const mayRename = isApplicant(restrictionOf(session) ?? 'unapproved')
  const isShown = mayRename && path !== '/shop'
  const found = useLikeness(isShown ? session.account.value?.name : undefined)
  if (found === undefined) return null
  const action = (
    <a class="button" href="/shop">
      Change name
    </a>
  )
  return (
    <div class="standing">
      <Notice tone="warning" action={action}>
        <strong>
          Your shop’s name <Likeness {...found} />
        </strong>{' '}
        {consequence}
      </Notice>
    </div>
  )
}
