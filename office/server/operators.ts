/** The routes for operators themselves: their sessions, their accounts, and their record. */
import { AppError } from '../../common/errors.ts'
import { usernameKey } from '../../common/unicode.ts'
import type { Api } from '../../platform/http/api.ts'
import { invalid } from '../../platform/http/route.ts'
import { page } from '../../roles/api/bodies.ts'
import { unkeyedContext } from '../../roles/server/groups.ts'
import { newToken, tokenHash } from '../../roles/server/sessions.ts'
import { action } from '../api/bodies.ts'
import { operator, session } from '../api/marketplace-bodies.ts'
import * as requests from '../api/requests.ts'
import type { Office } from '../work/office.ts'
import * as work from '../work/operators.ts'
import { listActions } from '../work/audit-log.ts'
import { LOGIN_PATH, operatorSessionOf } from './gate.ts'
import { createPasswordCheck, type PasswordCheck } from './password-check.ts'
import type { Routes } from './routes.ts'

const SESSION_SECONDS = 12 * 3_600
const tag = 'Operators'

export function addOperatorRoutes(api: Api, routes: (tag: string) => Routes, office: Office): void {
  const checkPassword = createPasswordCheck(office)
  addLogin(api, office, checkPassword)
  addOwnAccount(routes(tag), checkPassword)
  addOthers(routes(tag))
}

function addLogin(api: Api, office: Office, checkPassword: PasswordCheck): void {
  api.operation(
    {
      method: 'post',
      path: LOGIN_PATH,
      id: 'login',
      summary: 'Log in for 12 hours',
      tag,
      body: requests.login,
      replies: { 201: { description: 'The new session', schema: session } },
      problems: ['BAD_CREDENTIALS'],
    },
    async (input) => {
      const { body, deadline } = input
      const checkedHash = await checkPassword(input, body)
      if (checkedHash === undefined) throw new AppError('BAD_CREDENTIALS')
      const token = newToken()
      const lastsSeconds = SESSION_SECONDS
      const proof = { usernameKey: usernameKey(body.username), checkedHash }
      const created = await office.customers.createOperatorSession(
        { ...proof, context: unkeyedContext(), tokenHash: tokenHash(token), lastsSeconds },
        { deadline },
      )
      return { status: 201, body: { token, operator: work.operatorIn(created), lastsSeconds } }
    },
  )
}

function addOwnAccount(route: Routes, checkPassword: PasswordCheck): void {
  route(
    { method: 'delete', path: '/v1/sessions/current', id: 'logout', summary: 'Log out' },
    async (call, { request }) => {
      const ending = { context: unkeyedContext(), tokenHash: operatorSessionOf(request).tokenHash }
      await call.office.customers.endOperatorSession(ending, call.withDeadline())
    },
  )
  route(
    { method: 'get', path: '/v1/me', id: 'me', summary: 'Who is logged in', answer: operator },
    async (_, { request }) => operatorSessionOf(request).operator,
  )
  route(
    {
      method: 'post',
      path: '/v1/me/password',
      id: 'changePassword',
      summary: 'Change your password. Your other sessions end',
      body: requests.passwordChange,
      answer: operator,
      problems: ['WRONG_PASSWORD'],
    },
    async (call, input) => {
      const { currentPassword, newPassword } = input.body
      if (currentPassword === newPassword) {
        throw invalid([{ path: 'newPassword', message: 'must not be the current password' }])
      }
      const username = call.operator
      const change = { newPassword, isRepeat: () => work.repeatsPasswordChange(call) }
      const hash = await checkPassword(input, { username, password: currentPassword, change })
      if (hash === undefined) throw new AppError('WRONG_PASSWORD')
      const own = operatorSessionOf(input.request).tokenHash
      return await work.setOperatorPassword(call, { username, password: newPassword }, own)
    },
  )
}

function addOthers(route: Routes): void {
  route(
    {
      method: 'get',
      path: '/v1/operators',
      id: 'listOperators',
      summary: 'List the operators',
      answer: page(operator),
    },
    work.listOperators,
  )
  route(
    {
      method: 'post',
      path: '/v1/operators',
      id: 'addOperator',
      summary: 'Add an operator, who can do all that you can',
      body: requests.newOperator,
      answer: operator,
      problems: ['USERNAME_TAKEN'],
    },
    (call, { body }) => work.addOperator(call, body),
  )
  route(
    {
      method: 'delete',
      path: '/v1/operators/{username}',
      id: 'removeOperator',
      summary: 'Remove another operator, whose sessions end',
      params: requests.operatorKey,
      answer: operator,
      problems: ['ACCOUNT_NOT_FOUND', 'FORBIDDEN'],
    },
    (call, { params }) => work.removeOperator(call, params.username),
  )
  route(
    {
      method: 'get',
      path: '/v1/actions',
      id: 'listActions',
      summary: 'List what operators have done, newest first',
      query: requests.actions,
      answer: page(action),
    },
    (call, { query }) => listActions(call, query),
  )
}
