/**
 * Loads a picture that the public may not see, such as that of a hidden item. An <img> sends no
 * token, so the page fetches the picture itself.
 */
import { useEffect, useState } from 'preact/hooks'

type Client = { readonly token: string | undefined }

let client: Client | undefined

/** For the sites whose users may see such pictures. */
export function loadWithheldPicturesAs(given: Client): void {
  client = given
}

/** A URL for an <img>. Undefined without `url`, until it is loaded, and if that fails. */
export function useWithheld(url: string | undefined): string | undefined {
  const [loaded, setLoaded] = useState<{ readonly url: string; readonly local: string }>()
  useEffect(() => {
    const token = client?.token
    if (url === undefined || token === undefined) return
    const leaving = new AbortController()
    const { signal } = leaving
    const load = async (): Promise<void> => {
      // biome-ignore lint/plugin: The browser loads it as it would an <img>. Our client reads no bytes.
      const answer = await fetch(url, { headers: { Authorization: `Bearer ${token}` }, signal })
      if (!answer.ok) return
      const local = URL.createObjectURL(await answer.blob())
      signal.addEventListener('abort', () => URL.revokeObjectURL(local))
      setLoaded({ url, local })
    }
    // The caller shows a substitute.
    load().catch(() => undefined)
    return () => {
      leaving.abort()
      setLoaded(undefined)
    }
  }, [url])
  return loaded && loaded.url === url ? loaded.local : undefined
}
