/** What the office's views and actions work with: the groups, and who is asking. */
import { randomUUID } from 'node:crypto'
import type { ZodType } from 'zod'
import { connectProviders } from '../../purchases/payments/connect.ts'
import { lineageIn } from '../../purchases/payments/lineage.ts'
import type { Providers } from '../../purchases/ports.ts'
import { type Deadline, remainingMs, unlessUpgrading } from '../../common/deadline.ts'
import { AppError, errorTable, type FieldProblem } from '../../common/errors.ts'
import { openHome } from '../../integrations/consortium/http.ts'
import type { Home } from '../../integrations/consortium/link.ts'
import { currentHome } from '../../integrations/consortium/roster.ts'
import { createCustomersClient } from '../../db-customers/api.ts'
import { connectToProductGroups } from '../../db-products/api.ts'
import type { ReadLineage } from '../../integrations/stripe/api.ts'
import { openStripeRecords, type StripeRecords } from '../../integrations/stripe/records.ts'
import type { Idempotency } from '../../platform/http/idempotency.ts'
import { invalid, parse } from '../../platform/http/route.ts'
import type { Logger } from '../../platform/observability/log.ts'
import type { PageBody } from '../../roles/api/bodies.ts'
import { pathWithQuery } from '../../roles/api/http-client.ts'
import { type Parts as MarketplaceParts, partsOf } from '../../roles/parts/parts.ts'
import { PartsWatch } from '../../roles/parts/watch.ts'
import { createPasswords, type Passwords } from '../../roles/server/accounts/passwords.ts'
import type { Customers, ProductGroup, Products } from '../../roles/server/groups.ts'
import type { OfficeConfig } from '../config.ts'

/** Each part is made when it is first used, so an office that nobody visits costs nothing. */
export type Office = {
  readonly config: OfficeConfig
  readonly logger: Logger
  readonly customers: Customers
  readonly products: Products
  /** Each of the groups that `products` stands for. */
  readonly productGroups: readonly ProductGroup[]
  /** Undefined without a key for Stripe. */
  readonly stripe: StripeRecords | undefined
  /** For lost payments. All other money is moved by the buyer servers. */
  readonly providers: Providers
  passwords(): Promise<Passwords>
  /** With the partners of this moment. */
  home(deadline?: Deadline): Promise<Home>
  close(): void
}

/** One request, or one command. Every view and action takes it first. */
export type OfficeCall = {
  readonly office: Office
  /** A username. Empty: the command line. */
  readonly operator: string
  readonly idempotency: Idempotency
  /** The options of the next call to a group. */
  withDeadline(): { readonly deadline: Deadline }
}

const PROVIDER_TIMEOUT_MS = 8_000

export function openOffice(config: OfficeConfig, logger: Logger): Office {
  const opened: { close(): void }[] = []
  let isClosed = false
  function lazy<Part extends { close(): void }>(open: () => Part): () => Part {
    let part: Part | undefined
    return () => {
      if (part !== undefined) return part
      if (isClosed) throw new AppError('UNAVAILABLE', { message: 'This office is stopping' })
      part = open()
      opened.push(part)
      return part
    }
  }
  const parts = (): MarketplaceParts => partsOf(customers(), products().each)
  const gate = new PartsWatch({ parts, records: 'joins', logger })
  const shared = { secret: config.clusterSecret, dataDir: config.dataDir, logger, gate }
  const customers = lazy(() => createCustomersClient({ members: config.customerDbs, ...shared }))
  const products = lazy(() => connectToProductGroups({ groups: config.productGroups, ...shared }))
  const configuredHome = lazy(() => openHome(config, logger, gate))
  const { stripe: settings } = config
  const readLineage: ReadLineage = (deadline) => lineageIn(customers())(deadline)
  const stripe =
    settings &&
    lazy(() => openStripeRecords({ ...settings, timeoutMs: PROVIDER_TIMEOUT_MS, readLineage }))
  const providers = lazy(() =>
    connectProviders(config, { timeoutMs: PROVIDER_TIMEOUT_MS, readLineage }),
  )
  let passwords: Promise<Passwords> | undefined
  return {
    config,
    logger,
    get customers() {
      return customers()
    },
    get products() {
      return products().all
    },
    get productGroups() {
      return products().each
    },
    get stripe() {
      return stripe?.()
    },
    get providers() {
      return providers()
    },
    passwords() {
      passwords ??= createPasswords(config.argon2)
      return passwords
    },
    home: async (deadline) => await currentHome(configuredHome(), deadline),
    close() {
      isClosed = true
      for (const part of opened.splice(0)) part.close()
    },
  }
}

const COMMAND_TIMEOUT_MS = 10_000

/** For whoever has the cluster's secret. Take a new one, with a new key, for each action. */
export function commandLineCall(office: Office, key: string = randomUUID()): OfficeCall {
  const requestIdFor = (step: string): string => `${key}_${step.replace(/\W/g, '-')}`
  return {
    office,
    operator: '',
    idempotency: { requestIdFor, fingerprint: '', keepForADay: false },
    withDeadline: () => ({
      deadline: unlessUpgrading({ atUnixMs: Date.now() + COMMAND_TIMEOUT_MS }),
    }),
  }
}

/** Throws INVALID_ARGUMENT, in the words of a route. */
export function checked<Output>(shape: ZodType<Output>, input: unknown): Output {
  const problems: FieldProblem[] = []
  const output = parse(shape, input, problems)
  if (output === undefined) throw invalid(problems)
  return output
}

/** `query`: that of this page. */
export function pageOf<Entry>(
  items: Entry[],
  path: string,
  query: Readonly<Record<string, string | number | undefined>>,
  cursor: string,
): PageBody<Entry> & { readonly items: Entry[] } {
  return { items, next: cursor === '' ? null : pathWithQuery(path, { ...query, cursor }) }
}

/** For a query: undefined instead of the refusal that says there is no such thing. */
export function unlessNotFound(error: unknown): undefined {
  if (error instanceof AppError && errorTable[error.code].http === 404) return undefined
  throw error
}

/** Collects the parts of a view that can do without some of them. */
export class Parts {
  /** A sentence for each part that could not be had. */
  readonly missing: string[] = []
  readonly #call: OfficeCall

  constructor(call: OfficeCall) {
    this.#call = call
  }

  /** `read` gets two thirds of the time, so that the view can still be finished without it. */
  async read<Part>(
    what: string,
    read: (call: OfficeCall) => Promise<Part>,
  ): Promise<Part | undefined> {
    const { deadline } = this.#call.withDeadline()
    const atUnixMs = deadline.atUnixMs - Math.ceil(remainingMs(deadline, Date.now()) / 3)
    try {
      return await read({
        ...this.#call,
        withDeadline: () => ({ deadline: { ...deadline, atUnixMs } }),
      })
    } catch (error) {
      if (!(error instanceof AppError) || errorTable[error.code].retry === undefined) throw error
      this.lacks(what)
      return undefined
    }
  }

  lacks(what: string): void {
    this.missing.push(`${what} may be missing, because a database has not answered.`)
  }
}
