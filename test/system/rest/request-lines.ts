/** The log lines of a cluster's processes about requests. */
import { readFileSync } from 'node:fs'
import type { TestCluster } from '../../../lab/torture/cluster/temporary-cluster.ts'

export type LogLine = Readonly<Record<string, unknown>> & {
  readonly name: string
  readonly msg: string
  readonly requestId?: string
}

export type ProcessLog = { readonly group: string; readonly lines: readonly LogLine[] }

/** All log lines in JSON. Other lines come from before the log began, or from other programs. */
export function readLogs(cluster: TestCluster): ProcessLog[] {
  return cluster.processes().map(({ name, group }) => {
    const text = readFileSync(cluster.directory.logPath(name), 'utf8')
    const lines = text
      .split('\n')
      .flatMap((line) => (line.startsWith('{') ? [JSON.parse(line)] : []))
    return { group, lines: lines as LogLine[] }
  })
}

/** Only lines about a call have one of these fields. */
const fieldsOfCalls = ['method', 'path', 'status', 'purchaseId', 'action']

/** Counts the lines about calls, and finds those without the id of the request. */
export function linesAboutCalls(logs: readonly ProcessLog[]) {
  const about = logs
    .flatMap(({ lines }) => lines)
    .filter((line) => fieldsOfCalls.some((field) => field in line))
  return { count: about.length, withoutId: about.filter(({ requestId }) => !requestId) }
}
