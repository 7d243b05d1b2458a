/** Accounts: all their sessions, all that expires at one moment, and all rows of a deleted one. */
import { expect } from 'vitest'
import type { LinkKind } from '../../../../common/office/mail.ts'
import { type AccountRow, accounts, attempts } from '../../../../db-customers/accounts/tables.ts'
import { keyOfEmail } from '../../../../db-customers/accounts/attempts.ts'
import { addresses } from '../../../../db-customers/addresses/tables.ts'
import { stampOf } from '../../../../db-customers/mail/rows.ts'
import {
  type EmailRow,
  emails,
  outbox,
  type SignUpRow,
  signUps,
} from '../../../../db-customers/mail/tables.ts'
import { actions } from '../../../../db-customers/office/tables.ts'
import { purchases } from '../../../../db-customers/purchases/tables.ts'
import { sessions } from '../../../../db-customers/sessions/tables.ts'
import { mails } from '../../../../replication/mail/rows.ts'
import { resultsTable } from '../../../../replication/state-machine/state-tables.ts'
import { bounds } from '../bounds.ts'
import { checkBind, checkSettleMails, checkToTheEnd } from '../shared.ts'
import { letters, newId, text, times, usd } from '../values.ts'
import { newAction } from './office.ts'
import {
  account,
  client,
  type Customers,
  logIn,
  longestEmail,
  newAccount,
  newRecipient,
  newSession,
  passwordHash,
  role,
  SESSIONS,
  story,
} from './people.ts'
import { newPurchase, stepOf } from './purchases.ts'

async function linkFor(kind: LinkKind, group: Customers) {
  const [holder] = await group.rows<AccountRow>('SELECT * FROM state.accounts')
  const [email] = await group.rows<EmailRow>('SELECT * FROM state.emails')
  const stamp = stampOf(kind, holder as AccountRow, email)
  return { role, accountId: account.id, stamp, expiresAtMs: group.nowMs + 1 }
}

export const accountStory = story({
  name: 'an account with the most sessions',
  commands: [
    ...['createAccount', 'setTier', 'recordFailedLogin', 'changePassword', 'createSession'],
    ...['touchSession', 'endSession', 'endSessionById', 'endOtherSessions', 'setEmail'],
    ...['confirmEmail', 'askForReset', 'resetPassword', 'settleMails', 'keepMail', 'claimWork'],
    ...['resendMail', 'recoverAccount', 'bind'],
  ] as const,
  async run(group) {
    const holder = newAccount()
    await group.check('small', 'createAccount', holder)
    await group.check('small', 'setTier', { accountId: account.id, tier: 'premium' })
    await group.check('small', 'recordFailedLogin', holder)
    await logIn(group, SESSIONS)
    const session = newSession()
    await group.check('small', 'createSession', session)
    await group.tick(30_000)
    await group.check('small', 'touchSession', session)
    const [other] = await group.rows<{ id: string }>(
      'SELECT id FROM state.sessions ORDER BY last_activity_ms',
    )
    await group.check('small', 'endSessionById', { ...session, sessionId: other?.id })
    await group.check('medium', 'endOtherSessions', session)
    const latest = await logIn(group, SESSIONS)
    await group.check('medium', 'changePassword', { ...latest, passwordHash })

    const email = longestEmail()
    await group.check('small', 'setEmail', { ...latest, email, client })
    await group.check('small', 'confirmEmail', { link: await linkFor('confirm', group) })
    await group.check('small', 'askForReset', { ...holder, email, client })
    await group.check('small', 'endSession', latest)
    await logIn(group, SESSIONS)
    await group.check('medium', 'resetPassword', {
      link: await linkFor('reset', group),
      passwordHash,
    })
    const stolen = await logIn(group, SESSIONS)
    await group.check('small', 'setEmail', { ...stolen, email: '', client })
    await group.check('medium', 'recoverAccount', { account, email })
    await group.prepare('resetPassword', { link: await linkFor('reset', group), passwordHash })
    await checkSettleMails(group)
    await checkBind(group)
    const mail = { account, isGivenUp: true, sealed: letters(200_000) }
    await group.prepare('keepMail', { mail: { ...mail, messageId: letters(400) } })
    await group.copyRow(outbox, 199, { message_id: 'n::text', serial: 'serial + n', sealed: "''" })
    await group.alter("UPDATE state.counters SET value = 200 WHERE name = 'outbox'")
    const messageId = letters(400)
    await group.check('small', 'keepMail', { mail: { ...mail, messageId } })
    const lines = times(100, () => ({ itemId: letters(100), quantity: 1 }))
    const words = { kind: letters(40), about: text(200), by: letters(40), text: text(500) }
    await group.check('small', 'resendMail', { messageId, cause: { ...words, number: 1, lines } })
    await group.check('small', 'claimWork', { work: 'mail', holder: letters(128), claimMs: 1 })

    await logIn(group)
    await group.copyRow(sessions, 3_000, { token_hash: "lpad(n::text, 64, '0')" })
    await group.copyRow(attempts, 3_000, {
      address: 'n::text',
      username_key: "''",
      window_ends_at_ms: `${group.nowMs + 60_000}`,
    })
    // A correction moves all these rows. PostgreSQL does that, and the replica holds none of them.
    const correction = await group.tick(0, 60_000)
    expect(correction.rows).toBeGreaterThan(6_000)
    expect(correction.readBytes).toBeLessThan(bounds.small.bytes)
    await group.alter(
      "INSERT INTO state.activity SELECT n, '', 0 FROM generate_series(1, 3000) AS n",
    )
    await group.alter(
      "INSERT INTO state.former_emails SELECT 'buyer', n, 1, 'a@b.c', 0 FROM generate_series(1, 3000) AS n",
    )
    const left = 'SELECT FROM state.sessions UNION ALL SELECT FROM state.former_emails'
    await group.checkTime('medium', 700_000, left)
  },
})

export const signUpStory = story({
  name: 'an address that thousands have signed up with, and that many clients have failed with',
  commands: ['signUp', 'countUnconfirmedMail', 'askForCode', 'tryCode', 'enterByEmail'],
  async run(group) {
    const email = longestEmail()
    const { username, usernameKey, name } = newAccount()
    const wanted = { email, username, name, passwordHash, client }
    await group.prepare('signUp', wanted)
    const [holder] = await group.rows<AccountRow>('SELECT * FROM state.accounts')
    const [pending] = await group.rows<EmailRow>('SELECT * FROM state.emails')
    const [signUp] = await group.rows<SignUpRow>('SELECT * FROM state.sign_ups')
    await group.copyRow(accounts, 3_000, { id: 'n + 10', password_hash: 'n::text' })
    await group.copyRow(emails, 3_000, { account_id: 'n + 10' })
    await group.copyRow(signUps, 3_000, { buyer_id: 'n + 10', has_bought: 'true' })
    const second = { ...wanted, username: newAccount().username, passwordHash: letters(512) }
    await group.check('small', 'signUp', second)
    await group.check('small', 'countUnconfirmedMail', { email })
    await group.check('small', 'askForReset', { role, usernameKey, email, client })

    for (const key of [username, keyOfEmail(email)]) {
      await group.prepare('recordFailedLogin', { role, usernameKey: key, ...client })
    }
    await group.copyRow(attempts, 1_000, { address: 'n::text' }, "kind LIKE 'login_failed%'")
    await logIn(group, SESSIONS)
    const stamp = stampOf('reset', holder as AccountRow, pending, signUp)
    const link = { role, accountId: account.id, stamp, expiresAtMs: group.nowMs + 1 }
    await group.check('small', 'resetPassword', { link, passwordHash, cardLast4: '0000' })

    await group.check('small', 'askForCode', { email, client })
    const code = { codeId: letters(64), expiresAtMs: group.nowMs + 1, isRight: true }
    await group.check('small', 'tryCode', code)
    const entry = { email, username: newAccount().username, client }
    await group.check('small', 'enterByEmail', entry)
    await group.alter('UPDATE state.emails SET address = pending WHERE address IS NULL')
    await group.check('small', 'enterByEmail', entry)
    const proven = { ...pending, address: email } as EmailRow
    const usual = { ...link, stamp: stampOf('reset', holder as AccountRow, proven) }
    await group.check('medium', 'resetPassword', { link: usual, passwordHash })
  },
})

export const erasureStory = story({
  name: 'a buyer with a long history, who is deleted',
  commands: ['askForDeletion', 'deleteAccount', 'eraseAccount', 'eraseTraces'],
  async run(group) {
    const holder = newAccount()
    await group.prepare('createAccount', holder, newAccount())
    await group.prepare('recordFailedLogin', holder)
    await group.prepare('beginAction', { action: newAction() })
    const session = await logIn(group, SESSIONS)
    await group.prepare('setEmail', { ...session, email: longestEmail(), client })
    const line = { itemId: '1-1', quantity: 1, price: usd(1), available: 1 }
    await group.prepare('addToCart', { ...session, ...line })
    await group.prepare('setDelivery', {
      ...session,
      addressId: newId(),
      recipient: newRecipient(),
      pickup: [],
    })
    const purchase = newPurchase(session)
    await group.prepare('openPurchase', purchase)
    const failure = { failureCode: 'PAYMENT_DECLINED', failureMessage: text(500) }
    await group.prepare('advancePurchase', stepOf(purchase, 'FAILED', failure))
    const copies = 500
    await group.copyRow(purchases, copies, { id: 'n::text', serial: 'serial + n' })
    await group.copyRow(addresses, copies, { id: 'n::text' })
    await group.copyRow(actions, copies, { serial: 'serial + n' })
    await group.copyRow(mails, copies, { id: 'id + n' })
    await group.copyRow(attempts, 3 * copies, { address: 'n::text' })
    await group.copyRow(resultsTable, copies, { request_id: "'copy-' || n" })

    await group.check('small', 'askForDeletion', session)
    await group.check('small', 'deleteAccount', { account: { role, id: 2 } })
    await group.check('medium', 'eraseAccount', { account })
    await checkToTheEnd(group, 'eraseTraces', { accounts: times(100, (id) => ({ role, id })) })
    const leftSql = `
      SELECT FROM state.purchases WHERE facts IS NOT NULL UNION ALL SELECT FROM state.addresses
      UNION ALL SELECT FROM state.actions WHERE note <> '' UNION ALL SELECT FROM state.mails
      UNION ALL SELECT FROM state.accounts WHERE id = 1 AND deletion <> 'done'`
    expect(await group.rows(leftSql)).toEqual([])
  },
})
