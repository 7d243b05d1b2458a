/** Bugs that are planted around the real code, one at a time. The property test must find each. */
import type { Ports } from '../../../../purchases/ports.ts'
import { AppError } from '../../../../common/errors.ts'
import { reservationIdOf } from '../../../../common/trades.ts'
import type { PartnerOwners } from '../../../../integrations/consortium/consortium.ts'
import type { Home } from '../../../../integrations/consortium/link.ts'
import { identityOf, signAnswer } from '../../../../integrations/consortium/signatures.ts'
import type { CustomersCommand } from '../../../../db-customers/calls.ts'
import type { Books } from '../../../../db-products/api.ts'
import type { ProductsCommand } from '../../../../db-products/calls.ts'
import { trades } from '../../../../db-products/trades/tables.ts'
import { reservations } from '../../../../db-products/reservations/tables.ts'
import type { Apply } from '../group.ts'
import type { Scenario } from './scenario.ts'

export type PlantedBug = {
  /** What the bug needs to show itself, if that is rare. */
  readonly given?: Partial<Scenario>
  readonly products?: (apply: Apply<ProductsCommand>) => Apply<ProductsCommand>
  readonly customers?: (apply: Apply<CustomersCommand>) => Apply<CustomersCommand>
  readonly ports?: (ports: Ports) => Ports
  readonly partners?: (partners: PartnerOwners) => PartnerOwners
  readonly home?: (home: Home) => Home
}

const inReservations = (
  change: (own: Ports['reservations']) => Partial<Ports['reservations']>,
): PlantedBug => ({
  ports: (ports) => ({
    ...ports,
    reservations: { ...ports.reservations, ...change(ports.reservations) },
  }),
})

/** Changes what a read of the books finds. */
const inReads = (name: string, change: (found: never) => unknown): PlantedBug => ({
  home: (home) => ({
    ...home,
    books: home.books.map((books) => {
      const read = async (...given: Parameters<Books['read']>) => {
        const found = await books.read(...given)
        return given[0] === name ? change(found as never) : found
      }
      return { ...books, read } as Books
    }),
  }),
})

const keyOf = ({ partner, purchaseId }: { partner: string; purchaseId: string }) =>
  ({ partner, side: 'selling', purchase_id: purchaseId }) as const

export const bugs: Readonly<Record<string, PlantedBug>> = {
  'released at one owner only': inReservations((own) => ({
    release: ({ id, lines }, deadline) => own.release({ id, lines: lines.slice(0, 1) }, deadline),
  })),
  'confirmed at one owner only': inReservations((own) => ({
    confirm: ({ id, lines }, deadline) => own.confirm({ id, lines: lines.slice(0, 1) }, deadline),
  })),
  'a refusal does not go through releasing': inReservations((own) => ({
    reserve: (request, deadline) =>
      own.reserve(request, deadline).catch(({ code, definite }: AppError) => {
        throw new AppError(code, { definite })
      }),
  })),
  'a partner that is silent counts as holding': {
    partners: (own) => ({
      ...own,
      hold: (partner, hold) =>
        own.hold(partner, hold).catch(() => ({ prices: new Map(), postage: [] })),
    }),
  },
  'a partner may take more than the buyer saw': {
    partners: (own) => ({
      ...own,
      hold: (partner, hold) =>
        own.hold(partner, { ...hold, lines: hold.lines.map((line) => ({ ...line, ceiling: 99 })) }),
    }),
  },
  'an outcome is told once, and nobody asks': inReads('listDue', () => []),
  'a purchase that is still open counts as released': inReads(
    'getTrade',
    (trade: { state: string } | null) => (trade?.state === 'held' ? null : trade),
  ),
  'a forged answer is believed': {
    given: { lie: 'signature' },
    home: (home) => ({
      ...home,
      async send(url, request, limits) {
        const answer = await home.send(url, request, limits)
        return await signAnswer(identityOf(url, `the secret of ${url}`), answer, {
          to: request,
          nowMs: 1_000,
        })
      },
    }),
  },
  'units that are not delivered are not refunded': {
    given: { lie: 'delivery' },
    ports: (ports) => ({
      ...ports,
      records: {
        ...ports.records,
        openRefund: () => Promise.reject(new AppError('NOT_REFUNDABLE')),
      },
    }),
  },
  'a partner can hold any number of units': {
    products:
      (apply) =>
      (body, ...rest) =>
        apply(body.type === 'holdUnits' ? { ...body, unitsMax: 999 } : body, ...rest),
  },
  'a repeated hold holds again': {
    products: (apply) => async (body, tables, nowMs) => {
      if (body.type === 'holdUnits' && (await tables.get(trades, keyOf(body)))?.state === 'held') {
        tables.remove(trades, keyOf(body))
        tables.remove(reservations, { purchase_id: reservationIdOf(body.partner, body.purchaseId) })
      }
      return await apply(body, tables, nowMs)
    },
  },
  'a release that overtakes its hold is forgotten': {
    products: (apply) => async (body, tables, nowMs) => {
      const isUnknown = body.type === 'settleHold' && !(await tables.get(trades, keyOf(body)))
      const outcome = await apply(body, tables, nowMs)
      if (isUnknown) tables.remove(trades, keyOf(body))
      return outcome
    },
  },
}
