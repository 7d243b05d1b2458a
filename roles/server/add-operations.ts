/** Serves the operations of a role, with the checks that their declarations ask for. */
import { assert } from '../../common/assert.ts'
import { AppError } from '../../common/errors.ts'
import { isApplicant, restrictionOf } from '../../common/office/standing.ts'
import type { Account__Output } from '../../db-customers/api.ts'
import type { Api } from '../../platform/http/api.ts'
import type { Operation } from '../../platform/http/operation.ts'
import { account } from '../api/bodies.ts'
import { type Declaration, operationsIn } from '../operations/define.ts'
import type { AccountView } from './accounts/begin-session.ts'
import type { SendCode } from './accounts/codes.ts'
import type { Parts } from './accounts/download.ts'
import { type AccountOptions, createPasswordCheck } from './accounts/password-check.ts'
import { type ChangeOrder, orderChanger, type OrderOptions } from './orders.ts'
import type { GroupReads } from './readiness.ts'
import { accountBody } from './wire.ts'
import { beginWrite, sessionOf } from './writes.ts'

/** What the operations of both roles work with. */
export type RoleServer = AccountOptions &
  OrderOptions & {
    readonly view: AccountView
    readonly changeOrder: ChangeOrder
    /** What the role adds to the download of an account's data. */
    readonly dataParts?: Parts
    /** Undefined: there is no mail server. */
    readonly sendCode?: SendCode | undefined
    readonly groupReads?: GroupReads
  }

/** A server has one check of passwords, so that it checks one guess at a time. */
export function roleServer<Options extends OrderOptions>(
  options: Options,
  view: AccountView = { body: accountBody, schema: account },
): Options & Pick<RoleServer, 'view' | 'checkPassword' | 'changeOrder'> {
  const checkPassword = createPasswordCheck(options)
  return { ...options, view, checkPassword, changeOrder: orderChanger(options) }
}

/** For `restricted`. New sellers can get ready while they wait, and correct what was refused. */
export function waitsForApproval({ standing, deletion }: Account__Output): boolean {
  return isApplicant(standing) && deletion === ''
}

/** `files`: modules of operations, in the order of the documentation. */
export function addOperations(api: Api, server: RoleServer, files: readonly object[]): void {
  for (const [id, exported] of files.flatMap(operationsIn<RoleServer>)) {
    const declaration = typeof exported === 'function' ? exported(server) : exported
    const { step, restricted, run, command } = declaration
    assert(!command || declaration === exported, `${id} has a command, so it is not perServer`)
    api.operation({ id, ...documented(declaration) }, async (call) => {
      if (restricted) {
        const { account } = await sessionOf(call, server.sessions)
        const message = restrictionOf(account)
        const isExempt = restricted !== true && restricted.unless(account, call.body)
        if (message !== undefined && !isExempt)
          throw new AppError('ACCOUNT_RESTRICTED', { message })
      }
      const begun =
        step === undefined ? call : { ...call, ...(await beginWrite(call, server, step)) }
      return await run(begun as Parameters<typeof run>[0], server)
    })
  }
}

function documented({
  step,
  restricted,
  ...operation
}: Declaration<RoleServer>): Omit<Operation, 'id'> {
  const problems = [...(operation.problems ?? [])]
  if (step !== undefined) problems.push('IDEMPOTENCY_MISMATCH')
  if (restricted) problems.push('ACCOUNT_RESTRICTED')
  return { ...operation, problems, ...(step !== undefined && { session: true, idempotent: true }) }
}
