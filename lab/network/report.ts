/** The report of `./agora bench network`, and whether a run has failed. */
import type { Report } from '../bench/benchmark.ts'
import type { Measured } from '../bench/marketplace/crowd.ts'
import { machineLine, table } from '../bench/report.ts'
import type { Counts } from './counts.ts'
import type { Link } from './hosts.ts'

export type NetworkRun = {
  readonly link: Link
  readonly measuredRoundTripMs: number
  readonly measured: Pick<Measured, 'summary' | 'toTheEnd'>
  readonly counts: Counts
}

const operations = { purchase: 'buyer buy', item: 'buyer get item', search: 'buyer search' }
const perCommand = ['datagrams', 'probes', 'asked', 'unneeded'] as const

export function nameOf({ roundTripMs, lossPercent }: Link): string {
  return lossPercent === 0 ? `${roundTripMs} ms` : `${roundTripMs} ms, ${lossPercent} % loss`
}

export function reportOn(
  runs: readonly NetworkRun[],
  { clients, seconds }: { readonly clients: number; readonly seconds: number },
): Report {
  const failures = runs.flatMap(({ link, measured }) =>
    Object.entries(measured.toTheEnd.errors).map(
      ([what, count]) => `Failed at ${nameOf(link)}: ${what} (${count}).`,
    ),
  )
  const isDisturbed = runs.some(({ counts }) => counts.elections > 0 || counts.views > 0)
  const paragraphs = [
    `${machineLine()} ${clients}+${clients} clients, ${seconds} s on each network.`,
    'Calls in ms, as median / p99. Each includes a round trip of its client.',
    table(
      ['network', 'round trip', ...Object.keys(operations), 'calls', 'failed'],
      runs.map(callsRow),
    ),
    'Changes of leader and view, and what the sequencer sends for each command. It has `asked`\n' +
      'for missing parts, of which the `unneeded` ones arrived twice.',
    table(['network', 'elections', 'new views', ...perCommand], runs.map(groupsRow)),
    ...failures,
  ]
  return { paragraphs, isFailed: failures.length > 0 || isDisturbed }
}

function callsRow({ link, measuredRoundTripMs, measured }: NetworkRun): string[] {
  const { summary, toTheEnd } = measured
  const latencies = Object.values(operations).map((name) => {
    const found = summary.operations.find(({ operation }) => operation === name)
    return found === undefined ? 'none' : `${found.p50Ms.toFixed(0)} / ${found.p99Ms.toFixed(0)}`
  })
  const calls = [toTheEnd.all.calls, toTheEnd.errorCount].map(String)
  return [nameOf(link), measuredRoundTripMs.toFixed(1), ...latencies, ...calls]
}

function groupsRow({ link, counts }: NetworkRun): string[] {
  const shares = perCommand.map((name) => (counts[name] / counts.commands).toFixed(2))
  return [nameOf(link), String(counts.elections), String(counts.views), ...shares]
}
