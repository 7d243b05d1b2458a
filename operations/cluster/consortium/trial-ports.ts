/** Chooses the base port of each marketplace of `./agora up --consortium`, so that none collide. */
import { UsageError } from '../../../roles/cli/failures.ts'
import { type ClusterShape, defaultShape, localAddresses } from '../plan.ts'

/** The ports of one marketplace have gaps, into which those of the next ones usually fit. */
const portStep = 250

export type PortRequest = {
  readonly name: string
  readonly shape: Omit<ClusterShape, 'basePort'>
  /** The base port that its data has run with. */
  readonly lastPort: number | undefined
}

/**
 * A marketplace with data keeps its ports, unless `given`, the port on the command line, is a new
 * one. Throws UsageError if two of those would collide.
 */
export function basePortsOf(requests: readonly PortRequest[], given: number | undefined): number[] {
  const usual = (place: number): number => (given ?? defaultShape.basePort) + place * portStep
  const keeps = given === undefined || requests.some(({ lastPort }, n) => lastPort === usual(n))
  const users = new Map<number, string>()
  const clashOf = ({ shape }: PortRequest, basePort: number) =>
    portsOf({ ...shape, basePort }).find((port) => users.has(port))
  const take = ({ name, shape }: PortRequest, basePort: number): number => {
    for (const port of portsOf({ ...shape, basePort })) users.set(port, name)
    return basePort
  }
  const kept = requests.map((request) => {
    if (!keeps || request.lastPort === undefined) return undefined
    const clash = clashOf(request, request.lastPort)
    if (clash === undefined) return take(request, request.lastPort)
    throw new UsageError(
      `With these options, ${users.get(clash)} and ${request.name} would both need port ${clash}. ` +
        'Nothing was started. To move all marketplaces to new ports, with their data, choose ' +
        `another first port, as in --base-port ${usual(0) + 2_000}.`,
    )
  })
  return requests.map((request, place) => {
    let basePort = kept[place]
    if (basePort !== undefined) return basePort
    for (basePort = usual(place); clashOf(request, basePort) !== undefined;) basePort += portStep
    return take(request, basePort)
  })
}

/** Each address comes with the two ports after it: for datagrams, probes, brokers and pages. */
function portsOf(shape: ClusterShape): number[] {
  const addresses = Object.values(localAddresses(shape)).join()
  return [...addresses.matchAll(/:(\d+)/g)].flatMap(([, port]) =>
    [0, 1, 2].map((after) => Number(port) + after),
  )
}
