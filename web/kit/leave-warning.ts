/** Asks before a link or a reload throws away what somebody has typed. */
import { useEffect } from 'preact/hooks'

export function useLeaveWarning(hasUnsaved: boolean): void {
  useEffect(() => {
    if (!hasUnsaved) return
    const ended = new AbortController()
    const ask = (event: MouseEvent): void => {
      const link = event.target instanceof Element && event.target.closest('a[href]')
      if (!link || event.ctrlKey || event.metaKey || confirm('Leave without saving?')) return
      event.preventDefault()
      event.stopPropagation()
    }
    addEventListener('click', ask, { capture: true, signal: ended.signal })
    addEventListener('beforeunload', (event) => event.preventDefault(), { signal: ended.signal })
    return () => ended.abort()
  }, [hasUnsaved])
}
