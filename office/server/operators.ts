/** Operators' sessions, passwords and one-time codes. */
import { Secret, TOTP } from 'otpauth'
import { renderSVG } from 'uqr'
import { z } from 'zod'
import { unlessUpgrading } from '../../common/deadline.ts'
import { AppError } from '../../common/errors.ts'
import { usernameKey } from '../../common/unicode.ts'
import type { Api } from '../../platform/http/api.ts'
import { defineOperation } from '../../platform/http/operation.ts'
import { invalid } from '../../platform/http/route.ts'
import * as field from '../../roles/api/fields.ts'
import { unkeyedContext } from '../../roles/server/groups.ts'
import { newToken, tokenHash } from '../../roles/server/sessions.ts'
import { operator, session, totpSecret } from '../api/marketplace-bodies.ts'
import * as requests from '../api/requests.ts'
import type { Office, OfficeCall } from '../work/office.ts'
import {
  createOperator,
  operatorIn,
  repeatsPasswordChange,
  setOperatorPassword,
} from '../work/operators.ts'
import { getSettings } from '../work/settings.ts'
import { isSetupCode } from '../work/totp-setup.ts'
import { removeTotp, requireCode, storeTotp } from '../work/totp.ts'
import type { PasswordCheck } from './password-check.ts'
import { serverOperationsOf } from './visit.ts'

const define = serverOperationsOf('Operators')

const SESSION_SECONDS = 12 * 3_600

const codeProblems = ['TOTP_REQUIRED', 'WRONG_TOTP_CODE'] as const

export const login = defineOperation({
  method: 'post',
  path: '/v1/sessions',
  id: 'login',
  summary: 'Log in for 12 hours',
  description: 'TOTP_REQUIRED: the password is right. Send it again, with `totpCode`.',
  tag: 'Operators',
  body: requests.login,
  replies: { 201: { description: 'The new session', schema: session } },
  problems: ['BAD_CREDENTIALS', ...codeProblems],
})

export function addLogin(api: Api, office: Office, checkPassword: PasswordCheck): void {
  api.operation(login, async (input) => {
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
    return { status: 201, body: { token, operator: operatorIn(created), lastsSeconds } }
  })
}

function requireSetupCode({ office, operator: username }: OfficeCall, code: string): void {
  const { clusterSecret } = office.config
  if (isSetupCode(code, { username, clusterSecret }, Date.now())) return
  const message = `must be a recent code from ./agora operators allow-totp ${username}`
  throw invalid([{ path: 'setupCode', message }])
}

export const logout = define({
  route: 'DELETE /v1/sessions/current',
  summary: 'Log out',
  harmless: true,
  async run(call, _, { session }) {
    const ending = { context: unkeyedContext(), tokenHash: session.tokenHash }
    await call.office.customers.endOperatorSession(ending, call.withDeadline())
  },
})

export const me = define({
  route: 'GET /v1/me',
  summary: 'Who is logged in',
  answer: operator,
  run: async (_call, _fields, { session }) => session.operator,
})

export const changePassword = define({
  route: 'POST /v1/me/password',
  summary: 'Change your password. Your other sessions end',
  body: z.strictObject({
    currentPassword: field.presentPassword,
    newPassword: field.password,
    ...requests.ownCode,
  }),
  answer: operator,
  problems: ['WRONG_PASSWORD', ...codeProblems],
  harmless: true,
  async run(call, { currentPassword, newPassword, totpCode }, visit) {
    if (currentPassword === newPassword) {
      throw invalid([{ path: 'newPassword', message: 'must not be the current password' }])
    }
    const username = call.operator
    const change = { newPassword, isRepeat: () => repeatsPasswordChange(call) }
    const hash = await visit.checkPassword(visit, { username, password: currentPassword, change })
    if (hash === undefined) throw new AppError('WRONG_PASSWORD')
    await requireCode(call, totpCode)
    const own = visit.session.tokenHash
    return await setOperatorPassword(call, { username, password: newPassword }, own)
  },
})

/** A longer name makes the QR code too dense to scan. */
const ISSUER_LENGTH_MAX = 24

export const newTotpSecret = define({
  route: 'POST /v1/me/totp/secret',
  summary: 'Draw a secret for your authenticator app',
  description: 'Nothing is stored until you turn one-time codes on with it.',
  answer: totpSecret,
  harmless: true,
  async run(call) {
    // In the label, a colon ends the issuer.
    const name = Array.from((await getSettings.perform(call)).name.replaceAll(':', ''))
    const issuer = `${name.slice(0, ISSUER_LENGTH_MAX).join('').trim()} office`
    const secret = new Secret({ size: 20 })
    const uri = new TOTP({ issuer, label: call.operator, secret }).toString()
    return { totpSecret: secret.base32, uri, qrSvg: renderSVG(uri, { border: 4 }) }
  },
})

export const turnOnTotp = define({
  route: 'POST /v1/me/totp/on',
  summary: 'Turn one-time codes on, with a secret and its first code. Your other sessions end',
  body: requests.totpOn,
  answer: operator,
  problems: ['WRONG_PASSWORD', 'WRONG_TOTP_CODE', 'ILLEGAL_TRANSITION'],
  harmless: true,
  async run(call, { password, setupCode = '', ...totp }, visit) {
    const checkedHash = await visit.checkPassword(visit, { username: call.operator, password })
    if (checkedHash === undefined) throw new AppError('WRONG_PASSWORD')
    const { operator, tokenHash: own } = visit.session
    // With codes, it is a repeat or will be refused. The setup code of a repeat may have expired.
    if (!operator.hasTotp && (await visit.hasRealMoney())) requireSetupCode(call, setupCode)
    return await storeTotp(call, totp, { tokenHash: own, checkedHash })
  },
})

export const turnOffTotp = define({
  route: 'POST /v1/me/totp/off',
  summary: 'Turn one-time codes off. Your other sessions end',
  body: requests.totpOff,
  answer: operator,
  problems: ['WRONG_PASSWORD', ...codeProblems, 'ILLEGAL_TRANSITION'],
  harmless: true,
  async run(call, { password, totpCode }, visit) {
    const hash = await visit.checkPassword(visit, { username: call.operator, password })
    if (hash === undefined) throw new AppError('WRONG_PASSWORD')
    const checkedTotp = await requireCode(call, totpCode)
    const own = visit.session.tokenHash
    return await removeTotp(call, call.operator, { tokenHash: own, checkedTotp })
  },
})

export const addOperator = define({
  route: 'POST /v1/operators',
  summary: 'Add an operator, who can do all that you can',
  body: requests.newOperator,
  answer: operator,
  problems: ['USERNAME_TAKEN', ...codeProblems],
  async run(call, request) {
    // Otherwise a stolen session could make itself a login that needs no code.
    await requireCode(call, request.totpCode)
    return await createOperator(call, request)
  },
})
