/** Gathers the office's operations from the files that declare them (work/define.ts). */
import type { Operation } from '../platform/http/operation.ts'
import * as links from './server/links.ts'
import * as sessions from './server/operators.ts'
import * as partners from './server/partners.ts'
import type { Visit } from './server/visit.ts'
import * as accountChanges from './work/account-changes.ts'
import * as accountViews from './work/account-views.ts'
import * as actions from './work/actions.ts'
import * as find from './work/find.ts'
import * as frontPage from './work/front-page.ts'
import * as hiding from './work/hiding.ts'
import * as items from './work/items.ts'
import * as legalPages from './work/legal-pages.ts'
import * as lookAlikes from './work/look-alikes.ts'
import * as mails from './work/mails.ts'
import * as adjustments from './work/money/adjustments.ts'
import * as balances from './work/money/balances.ts'
import * as bankFile from './work/money/bank-file.ts'
import * as debts from './work/money/debts.ts'
import * as legalDetails from './work/money/legal-details.ts'
import * as lock from './work/money/lock.ts'
import * as lostDecisions from './work/money/lost/decide.ts'
import * as lostList from './work/money/lost/list.ts'
import * as marks from './work/money/marks.ts'
import * as payouts from './work/money/payouts.ts'
import * as problems from './work/money/problems.ts'
import * as runs from './work/money/runs.ts'
import * as sums from './work/money/sums.ts'
import * as years from './work/money/years.ts'
import type { OfficeCall } from './work/office.ts'
import * as operators from './work/operators.ts'
import * as orderDecisions from './work/order-decisions.ts'
import * as orders from './work/orders.ts'
import * as overview from './work/overview.ts'
import * as purchases from './work/purchases.ts'
import * as refunds from './work/refunds.ts'
import * as settings from './work/settings.ts'
import * as standing from './work/standing.ts'

/** In the order of the documentation. */
const modules = [
  ...[sessions, operators, actions, overview, find, links, mails],
  ...[accountViews, standing, accountChanges, lookAlikes, items, hiding],
  ...[purchases, refunds, orders, orderDecisions],
  ...[legalDetails, sums, balances, years, adjustments, debts],
  ...[runs, bankFile, payouts, marks, lock, problems, lostList, lostDecisions],
  ...[settings, frontPage, legalPages, partners],
] as const

type Declared<Module> = Module extends unknown
  ? Extract<Module[keyof Module], Omit<Operation, 'id'>>
  : never
type AnyOperation = Declared<(typeof modules)[number]>

/** For typed calls. Pages import only this type. */
export type Operations = {
  [One in AnyOperation as `${One['method']} ${One['path']}`]: One & Pick<Operation, 'id'>
}

type Served = Operation & {
  readonly harmless: boolean
  readonly run: (call: OfficeCall, fields: object, visit: Visit) => Promise<unknown>
}

/** All but the login. The name under which an operation is exported is its id. */
export const operations: readonly Served[] = modules
  .flatMap((module): [string, unknown][] => Object.entries(module))
  .filter(([, exported]) => 'harmless' in Object(exported))
  .map(([id, operation]) => ({ ...(operation as Served), id }))
