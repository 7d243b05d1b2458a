/** Kills servers at every write: first before it leaves, then before its answer is used. */
import { ModelServer } from '../network.ts'

export class MortalServer extends ModelServer {
  isKilled = false

  override get isAlive(): boolean {
    return !this.isKilled && super.isAlive
  }
}

type Request = { readonly context?: { readonly requestId?: string }; readonly json?: string }
type Method = (request: Request, options: unknown) => Promise<unknown>

/** A silent hold only fails its purchase, and the steps of a catalogue never end. */
const spared = ['holdUnits', 'takeOffers']

export class Killer {
  isAtWork = true
  /** How often each write was tried. */
  readonly #attempts = new Map<string, number>()
  /** The names of the writes at which it has killed twice. */
  readonly steps = new Set<string>()

  /** The same client of a group, at which `server` dies. */
  lyingInWait<Client extends object>(client: Client, server: ModelServer, at: string): Client {
    if (!(server instanceof MortalServer)) return client
    const methods = Object.entries(client as Record<string, Method>).map(([name, method]) => {
      const guarded: Method = (request, options) => {
        const { context, json = '{}', ...fields } = request
        if (!this.isAtWork || !server.isAlive || !context?.requestId || spared.includes(name)) {
          return method(request, options)
        }
        const write = JSON.stringify([at, name, fields, { ...JSON.parse(json), evidence: '' }])
        const attempt = (this.#attempts.get(write) ?? 0) + 1
        this.#attempts.set(write, attempt)
        if (attempt === 1) server.isKilled = true
        const answer = method(request, options)
        if (attempt === 2) {
          server.isKilled = true
          this.steps.add(name)
        }
        return answer
      }
      return [name, guarded]
    })
    return Object.fromEntries(methods) as Client
  }
}
