/** The metrics of all processes of a cluster, as Prometheus gets them. */
import { spawn } from 'node:child_process'
import { once } from 'node:events'
import { firstPort } from '../../../platform/testing/ports.ts'
import { eventually } from '../../../platform/until.ts'
import type { Manual } from '../manual.ts'
import { launcherOf } from '../read/checkout.ts'

/** `agora_http_requests_total: counter`, `agora_http_requests_total{route}` */
function metricFacts(text: string, manual: Manual): string[] {
  return text.split(/^# TYPE /m).flatMap((family, index) => {
    if (index === 0) return []
    const [, name, type] = /^(\S+) (\w+)/.exec(family) ?? []
    const series = ['', '_bucket', '_count', '_sum'].map((ending) => name + ending)
    if (!series.some(manual.shows)) return []
    const labels = family.match(/(?<=^\w+\{(?:.*",)?)\w+(?==")/gm) ?? []
    const own = labels.filter((label) => label !== 'le' && label !== 'process')
    return [`${name}: ${type}`, ...own.map((label) => `${name}{${label}}`)]
  })
}

export async function readMetrics(root: string, settings: Record<string, string>, manual: Manual) {
  const address = `127.0.0.1:${firstPort + 1_400}`
  const server = spawn(process.execPath, [launcherOf(root), 'metrics', '--listen', address], {
    env: { ...process.env, ...settings },
  })
  const closed = once(server, 'close')
  try {
    await Promise.race([once(server.stderr, 'data'), closed])
    const get = (path: string) => fetch(`http://${address}${path}`)
    const targets = (await (await get('/targets')).json()) as { labels: { process: string } }[]
    const facts: string[] = []
    for (const { labels } of targets) {
      // The server waits only a few seconds for a process.
      await eventually(async () => {
        const answer = await get(`/metrics/${labels.process}`)
        const text = await answer.text()
        if (!answer.ok) throw new Error(`No metrics of ${labels.process}: ${text}`)
        facts.push(...metricFacts(text, manual))
      })
    }
    return [...new Set(facts)]
  } finally {
    server.kill()
    await closed
  }
}
