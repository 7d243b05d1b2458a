/** The two ways into the import. Its page is a script of its own, which comes after the login. */
import { useEffect } from 'preact/hooks'
import { useLocation } from 'preact-iso/router'
import { Loaded, useLoad } from '../../kit/loading.tsx'
import { fetchedEarly } from '../later.tsx'
import { choose } from './chosen-file.ts'

const loadPage = fetchedEarly(() => import('./page.tsx'))

export function ImportPage() {
  return <Loaded from={useLoad('', loadPage)}>{({ ImportPage: Page }) => <Page />}</Loaded>
}

/** A file can be dropped anywhere on the desk. Only the fields for pictures take their own. */
export function useDroppedFiles(): void {
  const { route } = useLocation()
  useEffect(() => {
    const listener = (event: DragEvent): void => {
      const isPictureField =
        event.target instanceof HTMLInputElement && event.target.accept === 'image/*'
      if (isPictureField || !event.dataTransfer?.types.includes('Files')) return
      event.preventDefault()
      if (event.type !== 'drop') return
      choose(event.dataTransfer.files[0])
      route('/import')
    }
    const left = new AbortController()
    for (const type of ['dragover', 'drop'] as const) addEventListener(type, listener, left)
    return () => left.abort()
  }, [route])
}
