/** The reason of a server that is not ready quotes its whole answer to /readyz, which is JSON. */
import { jsonIn } from '../../../common/json.ts'
import type { ReadinessReport } from '../../../platform/http/probes.ts'

/**
 * The function that it returns replaces that answer in a text by the checks that have failed. In an
 * outage all servers give the same answer, so a later one only names the first.
 */
export function answerShortener(): (server: string, text: string) => string {
  const firstWith = new Map<string, string>()
  return (server, text) =>
    text.replace(/answers 503: (\{.*\})/, (whole, json: string) => {
      const checks: ReadinessReport['checks'] = Object(jsonIn(json)).checks ?? {}
      const failed = Object.entries(checks)
        .filter(([, { ready }]) => !ready)
        .map(([name, { detail = 'no answer' }]) => `${name}: ${detail}`)
      if (failed.length === 0) return whole
      const first = firstWith.get(json)
      firstWith.set(json, first ?? server)
      return first === undefined ? failed.join('; ') : `for the same reason as ${first}`
    })
}
