/** Counts the requests that a marketplace without clients makes from one backup to the next. */
import { once } from 'node:events'
import { createServer, request as forward } from 'node:http'
import type { AddressInfo } from 'node:net'
import { pipeline } from 'node:stream'
import { setTimeout as sleep } from 'node:timers/promises'
import { seed } from '../../../operations/demo/seed.ts'
import type { Report, Scope } from '../benchmark.ts'
import { say } from '../command-line.ts'
import { NewCluster, type Setup } from '../marketplace/cluster.ts'
import { portsApart } from '../marketplace/turns.ts'
import { smallestFlags } from '../marketplace/two-sizes.ts'
import { table } from '../report.ts'
import { buildsOf, newStore, type Stage } from './stage.ts'

/** `name` is empty for the bucket itself, as in a listing. */
type Request = { readonly method: string; readonly name: string }

export async function countIdleRequests(stage: Stage, scope: Scope): Promise<Report> {
  const builds = buildsOf(stage.flags)
  const counting = builds.map((setup, place) => countOf(setup, place, stage, scope))
  await Promise.allSettled(counting)
  const all = await Promise.all(counting)
  const kindOf = ({ method, name }: Request): string =>
    name === '' ? 'listings' : `${method} of ${fileKind(name)}`
  const row = (title: string, counts: (request: Request) => boolean): string[] => [
    title,
    ...all.map((requests) => String(requests.filter(counts).length)),
  ]
  const kinds = [...new Set(all.flat().map(kindOf))].sort()
  const rows = [
    row('**requests**', () => true),
    ...kinds.map((kind) => row(kind, (request) => kindOf(request) === kind)),
  ]
  const header = ['from one backup to the next', ...builds.map(({ name }) => name)]
  return { paragraphs: ['### idle', table(header, rows)] }
}

const isBackup = (name: string): boolean => /^agora-.*\.tar\.age$/.test(name)

function fileKind(name: string): string {
  return isBackup(name) ? 'a backup' : name.startsWith('changes-') ? 'changes' : 'another file'
}

async function countOf(setup: Setup, place: number, stage: Stage, scope: Scope) {
  const { interval, basePort } = stage.flags
  const store = await newStore(stage)
  const { url, requests } = await startCountingProxy(store.bucket.url, scope)
  const settings = {
    ...store.settings,
    BACKUP_S3_URL: url,
    BACKUP_INTERVAL_MINUTES: String(interval / 60),
  }
  say(`Starting an idle marketplace (${setup.name}) ...`)
  const cluster = new NewCluster(scope, { ...setup, flags: smallestFlags, settings })
  const target = await cluster.start(basePort + place * portsApart)
  await seed({ ...target, servers: target.sellers })
  const tradedUntil = requests.length
  // The first interval after the trade still has its changes.
  for (let waitedMs = 0; waitedMs < 5 * (interval + 60) * 1_000; waitedMs += 1_000) {
    const [, from, to] = beginningsOfBackups(requests).filter((at) => at >= tradedUntil)
    if (to !== undefined) return requests.slice(from, to)
    await sleep(1_000, undefined, { signal: scope.signal })
  }
  throw new Error(`The idle marketplace (${setup.name}) takes no backups.`)
}

/** The place of the first request about each backup. */
function beginningsOfBackups(requests: readonly Request[]): number[] {
  const names = requests.map(({ name }) => name)
  return [...new Set(names.filter(isBackup))].map((name) => names.indexOf(name))
}

/** It leaves the header `Host` as it is, because that is signed. */
async function startCountingProxy(bucketUrl: string, { stops }: Scope) {
  const { origin, pathname } = new URL(bucketUrl)
  const requests: Request[] = []
  const server = createServer((request, response) => {
    const { method = '', url: path = '', headers } = request
    requests.push({ method, name: new URL(path, origin).pathname.slice(pathname.length + 1) })
    const onward = forward(origin, { method, path, headers }, (answer) => {
      response.writeHead(answer.statusCode ?? 502, answer.headers)
      pipeline(answer, response, () => undefined)
    })
    request.pipe(onward).on('error', () => response.destroy())
  })
  await once(server.listen(0, '127.0.0.1'), 'listening')
  stops.add(() => server.close().closeAllConnections())
  return { url: `http://127.0.0.1:${(server.address() as AddressInfo).port}${pathname}`, requests }
}
