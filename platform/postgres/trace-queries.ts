/** Adds SQL to traces: which tables, and how long it took. Texts and values are left out. */
import type { Client, Pool, QueryConfig } from 'pg'
import type { Deadline } from '../../common/deadline.ts'
import { startSpan } from '../observability/traces.ts'

type Query = (query: string | QueryConfig, ...more: unknown[]) => Promise<unknown>

/** `source`, whose queries belong to all the work that `within` returns. Use only its `query`. */
export function traceQueries<Source extends Client | Pool>(
  source: Source,
  within: () => readonly Deadline[],
): Source {
  const send: Query = source.query.bind(source)
  const query: Query = async (request, ...more) => {
    const work = within()
    if (work.length === 0) return await send(request, ...more)
    const text = typeof request === 'string' ? request : request.text
    const attributes = { 'db.system.name': 'postgresql' }
    const start = { name: summaryOf(text), kind: 'client', attributes } as const
    const spans = work.map((deadline) => startSpan(start, deadline))
    try {
      return await send(request, ...more)
    } finally {
      for (const span of spans) span.end()
    }
  }
  return Object.create(source, { query: { value: query } })
}

/** `SELECT state.items`, or `INSERT state.items state.sellers UPDATE replica.position`. */
export function summaryOf(sql: string): string {
  const words: string[] = []
  let last: string | undefined
  for (const [, verb = 'SELECT', table = ''] of sql.matchAll(namedTables)) {
    if (verb !== last) words.push(verb)
    last = verb
    words.push(table)
  }
  return words.join(' ') || (/\w+/.exec(sql)?.[0] ?? 'SQL')
}

const namedTables = /\b(?:(INSERT|DELETE|UPDATE)(?: INTO| FROM)?|FROM|JOIN)\s+(\w+\.\w+)/g
