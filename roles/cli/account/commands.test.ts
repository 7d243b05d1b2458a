import { readFileSync, statSync, writeFileSync } from 'node:fs'
import { join } from 'node:path'
import { describe, expect, it } from 'vitest'
import { createAccountClient } from '../../api/account-client.ts'
import type { AccountBody } from '../../api/bodies.ts'
import { type ClientOptions, createApiClient } from '../../api/http-client.ts'
import { type Answers, commandLine } from '../../testing/command-line.ts'
import { addAccountCommands } from '../accounts.ts'
import { runCommandLine } from '../run.ts'

const definition = {
  role: 'buyer',
  createClient: (options: ClientOptions) =>
    createAccountClient<AccountBody>(createApiClient(options)),
  addCommands: addAccountCommands,
  firstSteps: [],
} as const

/** `secret` is a file with this line. */
async function withAnswers(answers: Answers, line = 'the password') {
  const cli = await commandLine(
    'buyer',
    (words, at) => runCommandLine(definition, at, words),
    answers,
  )
  const secret = join(cli.folder, 'secret')
  writeFileSync(secret, `${line}\n`)
  return { ...cli, secret }
}

const ann = { id: 1, username: 'ann', name: 'Ann', createdAt: '2026-01-01T00:00:00.000Z' }
const suspended = { ...ann, standing: { state: 'suspended', reason: 'Too many\nreturns' } }

describe('logging in', () => {
  const session = { token: 'T'.repeat(43), account: suspended, idleTimeoutSeconds: 30 * 86_400 }

  it('stays, and tells a suspended account why it is', async () => {
    const answers = { 'POST /v1/sessions': session, 'GET /v1/me': suspended }
    const { run, sent, secret } = await withAnswers(answers)
    const { said } = await run(`login ann --stay --password-file ${secret}`)
    expect(sent[0]?.body).toMatchObject({ stayLoggedIn: true })
    expect(said).toMatch(
      /30 idle days\.\nThis account is suspended.*\nReason: Too many.+returns\n$/,
    )
    expect((await run('whoami')).said).toMatch(/standing +This account is suspended/)
  })
})

it.each([
  ['https://shop.example/account/confirm#token=-a_B1', '-a_B1'],
  [' <https://shop.example/account/confirm#token=aB1> ', 'aB1'],
  ['aB1', 'aB1'],
  ['https://shop.example/account/confirm', undefined],
])('finds the token in %j', async (pasted, token) => {
  const { run, sent, secret } = await withAnswers({ 'POST /v1/email-confirmations': {} }, pasted)
  const { code } = await run(`confirm-email --link-file ${secret}`)
  expect([code, sent[0]?.body]).toEqual(token ? [0, { token }] : [2, undefined])
})

it('writes the data to a file that only its owner can read', async () => {
  const { run, folder } = await withAnswers({ 'GET /v1/me/data': { account: ann } })
  const file = join(folder, 'mine.json')
  expect((await run(`download-data ${file}`)).code).toBe(0)
  expect(JSON.parse(readFileSync(file, 'utf8'))).toEqual({ account: ann })
  expect(statSync(file).mode & 0o777).toBe(0o600)
})

describe('deleting the account', () => {
  const waitingFor = (...openOrderIds: number[]) =>
    withAnswers({ 'POST /v1/me/deletion': { openOrderIds, hasPurchasesUnderWay: false } })

  it('needs --yes without a terminal', async () => {
    const { run, sent, secret } = await waitingFor()
    const { code, said } = await run(`delete-account --password-file ${secret}`)
    expect([code, said, sent]).toEqual([2, expect.stringContaining('--yes'), []])
  })

  it.each([
    [[12, 14], 'It waits for: order 12, order 14.'],
    [[], 'erased within seconds'],
  ])('says what follows with the open orders %j', async (ids, text) => {
    const { run, secret } = await waitingFor(...ids)
    expect((await run(`delete-account --yes --password-file ${secret}`)).said).toContain(text)
  })
})
