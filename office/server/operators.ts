/** The routes for operators themselves: their sessions, their accounts, and the audit log. */
import { unlessUpgrading } from '../../common/deadline.ts'
import { AppError } from '../../common/errors.ts'
import { usernameKey } from '../../common/unicode.ts'
import type { Api } from '../../platform/http/api.ts'
import { invalid } from '../../platform/http/route.ts'
import { unkeyedContext } from '../../roles/server/groups.ts'
import { newToken, tokenHash } from '../../roles/server/sessions.ts'
import * as operations from '../api/operations/operators.ts'
import type { Office, OfficeCall } from '../work/office.ts'
import * as work from '../work/operators.ts'
import { listActions } from '../work/audit-log.ts'
import { newTotpSecret, removeTotp, requireCode, turnOnTotp } from '../work/totp.ts'
import { isSetupCode } from '../work/totp-setup.ts'
import { operatorSessionOf } from './gate.ts'
import { createPasswordCheck, type PasswordCheck } from './password-check.ts'
import type { HasRealMoney } from './real-money.ts'
import type { Routes } from './routes.ts'

const SESSION_SECONDS = 12 * 3_600

export function addOperatorRoutes(
  api: Api,
  route: Routes,
  office: Office,
  hasRealMoney: HasRealMoney,
): void {
  const checkPassword = createPasswordCheck(office)
  addLogin(api, office, checkPassword)
  addOwnAccount(route, checkPassword)
  addOwnTotp(route, checkPassword, hasRealMoney)
  addOthers(route)
}

function addLogin(api: Api, office: Office, checkPassword: PasswordCheck): void {
  api.operation(operations.login, async (input) => {
    const { body, deadline } = input
    const checkedHash = await checkPassword(input, body)
    if (checkedHash === undefined) throw new AppError('BAD_CREDENTIALS')
    const withDeadline = () => ({ deadline: unlessUpgrading(deadline) })
    const caller = { office, operator: body.username, withDeadline }
    const checkedTotp = await requireCode(caller, body.totpCode)
    const token = newToken()
    const lastsSeconds = SESSION_SECONDS
    const proof = { usernameKey: usernameKey(body.username), checkedHash, checkedTotp }
    const created = await office.customers.createOperatorSession(
      { ...proof, context: unkeyedContext(), tokenHash: tokenHash(token), lastsSeconds },
      { deadline },
    )
    return { status: 201, body: { token, operator: work.operatorIn(created), lastsSeconds } }
  })
}

function addOwnAccount(route: Routes, checkPassword: PasswordCheck): void {
  route(operations.logout, async (call, { request }) => {
    const ending = { context: unkeyedContext(), tokenHash: operatorSessionOf(request).tokenHash }
    await call.office.customers.endOperatorSession(ending, call.withDeadline())
  })
  route(operations.me, async (_, { request }) => operatorSessionOf(request).operator)
  route(operations.changePassword, async (call, input) => {
    const { currentPassword, newPassword, totpCode } = input.body
    if (currentPassword === newPassword) {
      throw invalid([{ path: 'newPassword', message: 'must not be the current password' }])
    }
    const username = call.operator
    const change = { newPassword, isRepeat: () => work.repeatsPasswordChange(call) }
    const hash = await checkPassword(input, { username, password: currentPassword, change })
    if (hash === undefined) throw new AppError('WRONG_PASSWORD')
    await requireCode(call, totpCode)
    const own = operatorSessionOf(input.request).tokenHash
    return await work.setOperatorPassword(call, { username, password: newPassword }, own)
  })
}

function addOwnTotp(route: Routes, checkPassword: PasswordCheck, hasRealMoney: HasRealMoney): void {
  route(operations.newTotpSecret, newTotpSecret)
  route(operations.turnOnTotp, async (call, input) => {
    const { password, setupCode = '', ...totp } = input.body
    const checkedHash = await checkPassword(input, { username: call.operator, password })
    if (checkedHash === undefined) throw new AppError('WRONG_PASSWORD')
    const { operator, tokenHash: own } = operatorSessionOf(input.request)
    // With codes, it is a repeat or will be refused. The setup code of a repeat may have expired.
    if (!operator.hasTotp && (await hasRealMoney())) requireSetupCode(call, setupCode)
    return await turnOnTotp(call, totp, { tokenHash: own, checkedHash })
  })
  route(operations.turnOffTotp, async (call, input) => {
    const { password, totpCode } = input.body
    const hash = await checkPassword(input, { username: call.operator, password })
    if (hash === undefined) throw new AppError('WRONG_PASSWORD')
    const checkedTotp = await requireCode(call, totpCode)
    const own = operatorSessionOf(input.request).tokenHash
    return await removeTotp(call, call.operator, { tokenHash: own, checkedTotp })
  })
}

function requireSetupCode({ office, operator: username }: OfficeCall, code: string): void {
  const { clusterSecret } = office.config
  if (isSetupCode(code, { username, clusterSecret }, Date.now())) return
  const message = `must be a recent code from ./agora operators allow-totp ${username}`
  throw invalid([{ path: 'setupCode', message }])
}

function addOthers(route: Routes): void {
  route(operations.listOperators, work.listOperators)
  route(operations.addOperator, async (call, { body }) => {
    // Otherwise a stolen session could make itself a login that needs no code.
    await requireCode(call, body.totpCode)
    return await work.addOperator(call, body)
  })
  route(operations.removeOperator, (call, { params }) => work.removeOperator(call, params.username))
  route(operations.listActions, (call, { query }) => listActions(call, query))
}
