/** `./agora replace-ledger`: accepts a ledger that lacks payments, because the right one is lost. */
import { setTimeout as sleep } from 'node:timers/promises'
import { type Binding, reachedBy } from '../../common/binding.ts'
import { AppError } from '../../common/errors.ts'
import { counted } from '../../common/plural.ts'
import { ledgerFileIn } from '../../payment-soap/config.ts'
import type { LedgerClient } from '../../payment-soap/ledger-client.ts'
import { damageOf } from '../../payment-soap/repair.ts'
import { confirm } from '../../platform/terminal/confirm.ts'
import { gapRule } from '../../replication/state-machine/gap.ts'
import { UsageError } from '../../roles/cli/failures.ts'
import { say } from '../../roles/cli/output.ts'
import { compare } from '../../roles/parts/judge.ts'
import { examine, type Parts, within } from '../../roles/parts/parts.ts'
import { refusal } from '../../roles/parts/watch.ts'
import type { Cluster } from '../cluster/cluster.ts'
import { withParts } from '../cluster/groups/parts.ts'

const timeoutMs = 10_000
/** The supervisor waits ever longer before it starts a process that keeps crashing. */
const startWithinMs = 90_000

const consequence =
  'Payments that the ledger lacks can no longer be refunded, and ./agora audit will name them. ' +
  'If its file or a whole copy of it is left, put that back instead.'

/** Rejects with a UsageError, an AppError, or the error of the file system. */
export function replaceLedger(cluster: Cluster, { yes }: { readonly yes: boolean }): Promise<void> {
  return withParts(cluster, async (parts, ledger) => {
    const customers = await boundCustomers(parts)
    const found = await ledger.read(within(timeoutMs)).catch((error: AppError) => error)
    if (found instanceof AppError) {
      await repairFile(cluster, found, yes)
      await untilStarted(ledger)
    } else {
      const misfit = compare(['ledger', found], ['customers', customers])
      if (misfit === undefined) {
        throw new UsageError('The ledger belongs to this marketplace, so nothing was changed.')
      }
      await refuseChangedFile(ledger)
      say(`Found: ${misfit.found}.\n${consequence}`)
      await requireYes('Make it the ledger of this marketplace?', yes)
    }
    // With the gap, the lost ledger counts as older if it ever comes back.
    const skipTo = (reachedBy('ledger', customers) ?? 0) + gapRule.base
    const { marketplace } = customers
    const reached = [{ part: 'customers', progress: customers.progress }]
    const request = { marketplace, reached, settles: true, skipTo }
    const { progress } = await ledger.bind(request, within(timeoutMs))
    const recorded = { marketplace, reached: [{ part: 'ledger', progress }] }
    await parts.get('customers')?.bind(recorded, within(timeoutMs))
    const next = customers.isRestored
      ? 'Now run ./agora settle'
      : 'To see what it lacks: ./agora audit'
    say(`The marketplace uses this ledger from now on. ${next}`)
  })
}

/** Another ledger is no cure for groups that do not belong together. */
async function boundCustomers(parts: Parts): Promise<Binding> {
  const { bindings, errors, misfits } = await examine(parts, { timeoutMs, without: ['ledger'] })
  const [error] = errors.values()
  if (error !== undefined) throw error
  const [misfit] = misfits.values()
  if (misfit !== undefined && misfit.kind !== 'unsettled') throw refusal(misfit)
  const customers = bindings.get('customers')
  if (customers?.marketplace) return customers
  throw new UsageError(
    'The groups have no marketplace yet, so nothing was changed. Start its servers, or restore it.',
  )
}

/** The service reads its file only when it starts. */
async function refuseChangedFile(ledger: LedgerClient): Promise<void> {
  const { path, isIntact } = await ledger.ask<{ path: string; isIntact: boolean }>(
    'file',
    {},
    timeoutMs,
  )
  if (isIntact) return
  throw new UsageError(
    `${path} has changed since the payment service read it, and may be the right one. Nothing was ` +
      'changed. Run ./agora restart payment',
  )
}

async function repairFile({ config }: Cluster, silence: AppError, yes: boolean): Promise<void> {
  const path = ledgerFileIn(config.dataDir)
  const damage = damageOf(path)
  if (damage === undefined) {
    const message = `${silence.message}\nStart it. If its ledger is damaged, run this on its machine.`
    throw new AppError(silence.code, { message })
  }
  const { lostLines, payments } = damage
  say(`${path} is damaged from line ${lostLines[0]} on: ${counted(lostLines.length, 'line')} cannot \
be used. The others have ${counted(payments, 'payment')}.\n${consequence}`)
  await requireYes('Go on with the lines that can be used?', yes)
  say(`The damaged file is kept as ${damage.repair()}. Waiting for the payment service to start.`)
}

async function untilStarted(ledger: LedgerClient): Promise<void> {
  for (const endAtMs = performance.now() + startWithinMs; ; await sleep(500)) {
    const found = await ledger.read(within(timeoutMs)).catch((error: AppError) => error)
    if (!(found instanceof AppError)) return
    if (performance.now() < endAtMs) continue
    const message = 'The payment service has not started. Start it, and repeat this command.'
    throw new AppError(found.code, { message })
  }
}

async function requireYes(question: string, yes: boolean): Promise<void> {
  if (yes) return
  if (!process.stdin.isTTY || !process.stderr.isTTY) {
    throw new UsageError('Nothing was changed. To confirm it, add --yes.')
  }
  // Ctrl-C at the question rejects.
  if (!(await confirm(question).catch(() => false))) throw new UsageError('Nothing was changed.')
}
