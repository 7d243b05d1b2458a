/**
 * Sessions that end: by logout, from another session, or because nobody uses them. Meanwhile others
 * use them, at random servers.
 */
import { setTimeout as sleep } from 'node:timers/promises'
import { createBuyerClient } from '../../../buyer/api.ts'
import type { FaultRecord } from '../faults/schedule.ts'
import { type Session, type SessionInput, sessionModel } from '../linearizability/models.ts'
import type { Attempt } from './history.ts'
import { Key } from './key.ts'
import { type Login, signUp } from '../../../operations/demo/people.ts'
import { AnyServer, withOwnRandom, type Round, type Stage } from './people.ts'

/** The default of SESSION_IDLE_SECONDS, and how late rule S5 lets a session end. */
const idleMs = 300_000
const lateMs = 30_000

type SessionKey = Key<Session, SessionInput, Session>

type Idle = {
  readonly key: SessionKey
  readonly token: string
  /** When its last use began and ended. */
  readonly usedFromMs: number
  readonly usedUntilMs: number
  /** When to use it again. Undefined: as soon as it must have ended. */
  readonly afterMs: number | undefined
}

export class Sessions {
  readonly keys: SessionKey[] = []
  /** Sessions that were left alone, and what they were when they were used again. */
  readonly leftAlone = { live: 0, ended: 0 }
  readonly #stage: Stage
  readonly #faults: readonly FaultRecord[]
  readonly #idle: Idle[] = []

  /** `faults` grows during the run. */
  constructor(stage: Stage, faults: readonly FaultRecord[]) {
    this.#stage = stage
    this.#faults = faults
  }

  async open(): Promise<Round[]> {
    const client = createBuyerClient({ servers: this.#stage.report.buyers })
    const [restless, sleepy] = [await signUp(client, 'restless'), await signUp(client, 'sleepy')]
    const [one, other] = [withOwnRandom(this.#stage), withOwnRandom(this.#stage)]
    const [via, otherVia] = [new AnyServer(one), new AnyServer(other)]
    return [
      () => this.#endSession(restless, one, via),
      () => this.#leaveIdle(sleepy, other, otherVia),
    ]
  }

  /** Uses those that are still idle. */
  async finish(): Promise<void> {
    const via = new AnyServer(this.#stage)
    for (const idle of this.#idle.splice(0)) await this.#comeBack(idle, via)
  }

  async #logIn(login: Login, via: AnyServer): Promise<string> {
    const attempt = () => via.buyer(undefined).login(login)
    return (await this.#stage.history.require('log in', attempt)).token
  }

  #newKey(): SessionKey {
    const key = new Key('session', `number ${this.keys.length + 1}`, sessionModel)
    this.keys.push(key)
    return key
  }

  async #perform(key: SessionKey, input: SessionInput, call: Attempt<unknown>) {
    const isUse = input.do === 'use'
    const { operation } = await key.perform(this.#stage.history, {
      client: isUse ? 'a user' : 'its owner',
      input,
      attempt: (idempotency) => call(idempotency).then(() => (isUse ? 'live' : 'ended')),
      refused: (code) => {
        if (isUse && /^(UNAUTHENTICATED|SESSION_EXPIRED)$/.test(code)) return 'ended'
        throw new Error(`"${input.do}" was refused unexpectedly: ${code}`)
      },
      givesUp: false,
    })
    return operation
  }

  #use(key: SessionKey, token: string, via: AnyServer) {
    // For me() a server checks the session. For saveCart() the group does.
    const isRead = this.#stage.random.next() < 0.7
    const call = () => (isRead ? via.buyer(token).me() : via.buyer(token).saveCart())
    return this.#perform(key, { do: 'use' }, call)
  }

  async #endSession(login: Login, { random }: Stage, via: AnyServer): Promise<void> {
    await sleep(random.integer(200, 1_000))
    const token = await this.#logIn(login, via)
    const key = this.#newKey()
    const use = async (times: number): Promise<void> => {
      for (let n = 0; n < times; n += 1) await this.#use(key, token, via)
    }
    await use(2)
    const end = async (): Promise<unknown> => {
      if (random.next() < 0.5) {
        return await this.#perform(key, { do: 'log out' }, () => via.buyer(token).logout())
      }
      const other = await this.#logIn(login, via)
      // With its key, an attempt that arrives late cannot end the next session.
      const call: Attempt<unknown> = (idempotency) => via.buyer(other).endOtherSessions(idempotency)
      return await this.#perform(key, { do: 'end from elsewhere' }, call)
    }
    await Promise.all([end(), use(2)])
    await use(3)
  }

  async #leaveIdle(login: Login, { random }: Stage, via: AnyServer): Promise<void> {
    for (const idle of this.#idle.filter((one) => this.#isDue(one))) {
      this.#idle.splice(this.#idle.indexOf(idle), 1)
      await this.#comeBack(idle, via)
    }
    await sleep(random.integer(500, 1_500))
    if (random.next() < 0.7) return
    const token = await this.#logIn(login, via)
    const key = this.#newKey()
    const { fromMs, answer } = await this.#use(key, token, via)
    const afterMs = random.next() < 0.5 ? idleMs - random.integer(1_000, 20_000) : undefined
    this.#idle.push({ key, token, usedFromMs: fromMs, usedUntilMs: answer?.atMs ?? 0, afterMs })
  }

  #isDue(idle: Idle): boolean {
    const { usedFromMs, afterMs } = idle
    const atMs = afterMs === undefined ? this.#latestEndMs(idle) : usedFromMs + afterMs
    return performance.now() > atMs
  }

  /** The time of the group may stand still during a fault, so that time does not count. */
  #latestEndMs({ usedUntilMs }: Idle): number {
    return usedUntilMs + idleMs + lateMs + faultTimeMs(this.#faults, usedUntilMs)
  }

  /** To a group whose clocks run at twice the speed, time really has passed. */
  #earliestEndMs({ usedFromMs }: Idle): number {
    const fast = this.#faults.filter(({ isClockFast }) => isClockFast)
    return usedFromMs + idleMs - faultTimeMs(fast, usedFromMs)
  }

  async #comeBack(idle: Idle, via: AnyServer): Promise<void> {
    const { key, token } = idle
    const atMs = this.#latestEndMs(idle)
    const answer = atMs < performance.now() ? ({ output: 'ended', atMs } as const) : undefined
    key.add({ client: 'time', input: { do: 'expire' }, fromMs: this.#earliestEndMs(idle), answer })
    const found = (await this.#use(key, token, via)).answer?.output
    if (found !== undefined) this.leftAlone[found] += 1
  }
}

/**
 * For how long there has been any of these faults since then. They are in the order of their
 * starts.
 */
function faultTimeMs(faults: readonly FaultRecord[], sinceMs: number): number {
  let [sumMs, countedUntilMs] = [0, sinceMs]
  for (const { fromMs, recoveredMs = performance.now() } of faults) {
    sumMs += Math.max(0, recoveredMs - Math.max(fromMs, countedUntilMs))
    countedUntilMs = Math.max(countedUntilMs, recoveredMs)
  }
  return sumMs
}
