/** The commands of `./agora screening`. */
import { setTimeout as sleep } from 'node:timers/promises'
import type { Command } from 'commander'
import { factTypes, gatherFacts, type Subject } from '../../../buyer/screening/facts.ts'
import { whyScreened } from '../../../buyer/screening/words.ts'
import { AppError } from '../../../common/errors.ts'
import { formatMoney } from '../../../common/money.ts'
import { addressLines } from '../../../common/orders/address.ts'
import { isOpen } from '../../../common/purchase-states.ts'
import type { HoldBody } from '../../../office/api/bodies.ts'
import type { Connection } from '../../../office/cli/connection.ts'
import { finishing } from '../../../office/work/audit-log.ts'
import { readHold, readOffSale } from '../../../office/work/holds.ts'
import { decideReview, readPurchase } from '../../../office/work/purchases.ts'
import { terminalWidth } from '../../../platform/terminal/style.ts'
import { formatTable } from '../../../platform/terminal/table.ts'
import type { Purchase } from '../../../purchases/ports.ts'
import { describeFields, printResult, say, withDecimals } from '../../../roles/cli/output.ts'
import { wholeNumber } from '../../../roles/cli/program.ts'
import { withDeadline } from '../../cluster/office/calls.ts'
import { browse } from '../connection.ts'
import { addOfficeCommand, connected, runConnected } from '../flags.ts'
import { purchaseColumns, replay, timeText } from './replay.ts'

export function addCommands(group: Command): void {
  addOfficeCommand(group, 'list', 'list the purchases under review, newest first')
    .option('--all', 'all purchases for which a rule has fired')
    .option('--limit <n>', 'how many to show at most', wholeNumber(1), 50)
    .action(connected(list))
  addOfficeCommand(
    group,
    'show <purchase>',
    'show any purchase, with the facts that the rules saw',
  ).action(connected(show))
  const verdicts = {
    approve: 'let a purchase under review go through',
    refuse: 'refuse a purchase under review; its buyer is not charged',
  }
  for (const [name, description] of Object.entries(verdicts)) {
    const approve = name === 'approve'
    const command = addOfficeCommand(group, `${name} <purchase>`, description)
    if (approve) command.option('--anyway', 'even if an item is hidden, or its seller suspended')
    command
      .option('--note <text>', 'why; the buyer does not see it', '')
      .action((purchaseId: string, { note, anyway = false, ...flags }) =>
        runConnected(flags, (connection) =>
          decide(connection, { purchaseId, approve, anyway, note: note.normalize() }),
        ),
      )
  }
  addOfficeCommand(
    group,
    'test <file>',
    'check a file of rules, and replay past purchases against it',
  )
    .option(
      '--limit <n>',
      'if there are more purchases, a sample of this many',
      wholeNumber(1),
      10_000,
    )
    .action((file: string, flags) => runConnected(flags, (to) => replay(to, file, flags.limit)))
}

/** A buyer server finds a decided review within 2.5 s. */
const patienceMs = 15_000
const pollMs = 200

function ruleText({ screening }: Purchase): string {
  if (screening === undefined) return 'none has fired'
  return screening.lackedFacts ? `${screening.rule} (its facts were unknown)` : screening.rule
}

function outcomeText({ state, screening, claimExpiresAtMs, hold }: Explained): string {
  if (screening === undefined) return state
  const { verdict, decidedBy, approvesAtLimit } = screening
  if (state === 'review') {
    const approves = approvesAtLimit && !hold?.offSale.length
    return `will be ${approves ? 'approved' : 'refused'} at ${timeText(claimExpiresAtMs)}`
  }
  if (verdict === 'decline') return 'declined'
  return decidedBy === '' ? state : `${state}, by the ${decidedBy}`
}

type Explained = Purchase & { readonly why?: string; readonly hold?: HoldBody }

async function explained(connection: Connection, purchase: Purchase): Promise<Explained> {
  const { screening, facts } = purchase
  const hold = await readHold(connection.call(), purchase)
  return {
    ...purchase,
    ...(screening && { why: whyScreened(screening, facts) }),
    ...(hold && { hold }),
  }
}

function explanation({ why, hold }: Explained): Record<string, string | string[]> {
  if (hold === undefined) return why ? { why } : {}
  const { address, pickup, offSale, missing } = hold
  const places = [
    ...(address ? [addressLines(address).join(', ')] : []),
    ...pickup.map(({ name, where }) => `pickup at ${name}, ${where}`),
  ]
  const warnings = [...offSale.map(({ text }) => text), ...missing]
  return {
    ...(why && { why }),
    'goes to': places.length > 0 ? places : 'no address is known',
    ...(warnings.length > 0 && { warning: warnings }),
  }
}

async function list(
  connection: Connection,
  { all = false, limit }: { readonly all?: boolean; readonly limit: number },
): Promise<void> {
  const found: Explained[] = []
  for await (const one of browse(connection, all ? 'SCREENED' : 'UNDER_REVIEW', limit))
    found.push(await explained(connection, one))
  if (found.length === 0 && !connection.json) {
    return say(all ? 'No rule has fired yet.' : 'No purchase is under review. For others: --all')
  }
  const columns = [
    ...withDecimals(purchaseColumns, connection.currencyDecimals),
    { title: 'rule', value: ruleText, mayCut: true },
    { title: all ? 'outcome' : 'if nobody decides', value: outcomeText },
  ]
  const held = found
    .filter(({ hold }) => hold)
    .map((one) => describeFields({ purchase: one.id, ...explanation(one) }))
  const table = formatTable(found, columns, { width: terminalWidth() })
  printResult(connection, found, [table, ...held].join('\n\n'))
  if (found.length === limit) say('There may be more: --limit')
}

async function show(connection: Connection, purchaseId: string): Promise<void> {
  const purchase = await explained(connection, await readPurchase(connection.call(), purchaseId))
  const { state, screening, failure, buyerId: id } = purchase
  const { account } = await connection.customers.getAccount(
    { context: {}, role: 'BUYER', id },
    withDeadline(),
  )
  const subjects = Object.keys(factTypes) as Subject[]
  const facts = await gatherFacts(subjects, {
    purchase,
    products: connection.products,
    ...withDeadline(),
  })
  const text = describeFields({
    purchase: purchase.id,
    buyer: `${account?.username} (id ${id})`,
    state: failure ? `${state}: ${failure.code}` : state,
    ...(failure?.message && { failure: failure.message }),
    rule: ruleText(purchase),
    ...explanation(purchase),
    ...(screening && {
      [state === 'review' ? 'if nobody decides' : 'outcome']: outcomeText(purchase),
    }),
    ...(screening?.note && { note: screening.note }),
    lines: purchase.lines.map(({ quantity, itemId, reserved, refunded }) =>
      [`${quantity} ×`, itemId, reserved?.name, refunded > 0 && `(${refunded} refunded)`]
        .filter(Boolean)
        .join(' '),
    ),
    total: formatMoney(purchase.total, connection.currencyDecimals),
    ...(state === 'unpaid' && { 'to be paid by': timeText(purchase.claimExpiresAtMs) }),
    card: purchase.cardLast4 ? `…${purchase.cardLast4}` : 'none',
    facts: Object.entries(facts).flatMap(([subject, about]) =>
      Object.entries(about).map(([name, value]) => `${subject}.${name} = ${JSON.stringify(value)}`),
    ),
  })
  printResult(connection, { ...purchase, facts }, text)
}

type Decision = {
  readonly purchaseId: string
  readonly approve: boolean
  readonly anyway: boolean
  readonly note: string
}

/** The items that are off sale. ILLEGAL_TRANSITION if there are any, unless `anyway` is set. */
async function acceptedItems(
  connection: Connection,
  { purchaseId, anyway }: Decision,
): Promise<string[]> {
  const purchase = await readPurchase(connection.call(), purchaseId)
  const offSale = purchase.state === 'review' ? await readOffSale(connection.call(), purchase) : []
  if (anyway || offSale.length === 0) return [...new Set(offSale.map(({ itemId }) => itemId))]
  const reasons = offSale.map(({ text }) => text).join('; ')
  const message = `Nothing is approved. Refuse the purchase, or add --anyway. ${reasons}`
  throw new AppError('ILLEGAL_TRANSITION', { message })
}

async function decide(connection: Connection, decision: Decision): Promise<void> {
  const { purchaseId, approve, note } = decision
  const despite = approve ? await acceptedItems(connection, decision) : []
  await decideReview.perform(connection.call(), { id: purchaseId, approve, note, despite })
  let purchase = await finishing('The review is decided.', () =>
    readPurchase(connection.call(), purchaseId),
  )
  const untilMs = Date.now() + patienceMs
  while (isOpen(purchase.state) && Date.now() < untilMs) {
    await sleep(pollMs)
    purchase = await readPurchase(connection.call(), purchaseId).catch(() => purchase)
  }
  const decided = `Purchase ${purchase.id} is ${decision.approve ? 'approved' : 'refused'}.`
  printResult(connection, purchase, `${decided} ${consequence(purchase, connection)}`)
}

function consequence(
  { state, total, failure }: Purchase,
  { currencyDecimals }: Connection,
): string {
  if (state === 'completed') return `The buyer has paid ${formatMoney(total, currencyDecimals)}.`
  if (state !== 'failed')
    return 'A buyer server will finish it. Check that one runs: ./agora status'
  if (failure?.code !== 'PURCHASE_REFUSED') return `But it has failed: ${failure?.message}`
  return 'Nothing was charged, and its units are for sale again.'
}
