/**
 * The checklist of a new seller. It stands in place of the open orders until the first one comes,
 * and then in one line above them until it is done.
 */
import { Circle, CircleCheck, PackageCheck } from 'lucide-preact'
import type { ComponentChildren } from 'preact'
import { EmailHint } from '../../kit/account/email.tsx'
import { isRestricted, WhyNot } from '../../kit/account/standing.tsx'
import { Empty, Notice } from '../../kit/components.tsx'
import { Loaded, useLoad } from '../../kit/loading.tsx'
import { isPickupOnly } from '../../kit/payment-mode.tsx'
import { seller, session, updates } from '../seller.ts'
import { isHeldBack, SetupLine, setupText } from '../setup.tsx'

async function progress() {
  const [items, orders, setup, bank] = await Promise.all([
    seller.listItems({ availability: 'all', limit: 1 }),
    seller.listOrders({ limit: 1 }),
    seller.setup(),
    seller.bankAccount(),
  ])
  return {
    hasItems: items.items.length > 0,
    hasOrders: orders.items.length > 0,
    hasTerms: !setup.missing.includes('shipping'),
    hasBank: bank !== null || isPickupOnly(),
    hasLegal: !setup.missing.includes('legalDetails'),
    setup,
  }
}

const useProgress = () => useLoad(String(updates.items.value), () => session.call(progress))

/** For the top of the first page. Before the first order, `NothingToShip` has the whole list. */
export function RemainingSteps() {
  const { value } = useProgress()
  return (
    <>
      {value?.hasOrders && <SetupLine setup={value.setup} lacksBank={!value.hasBank} />}
      <AskTrader />
    </>
  )
}

export function NothingToShip() {
  const steps = useProgress()
  return (
    <Loaded from={steps}>
      {({ hasItems, hasOrders, hasTerms, hasBank, hasLegal, setup }) =>
        hasOrders || (hasItems && hasTerms && hasBank && hasLegal) ? (
          <Empty icon={PackageCheck} title="Nothing to ship">
            <p>A new order shows up here at once.</p>
          </Empty>
        ) : (
          <section class="card stack" aria-label="First steps">
            <h2>No orders yet</h2>
            {isHeldBack(setup) && <Notice tone="warning">{setupText(setup)}</Notice>}
            <ol class="lines">
              <Step isDone={hasItems} title="Add your products">
                {!hasItems && <p class="muted">You have no products yet.</p>}
                {isRestricted(session) ? (
                  <WhyNot session={session} action="add any" />
                ) : (
                  <div class="row">
                    <a class={`button ${hasItems ? '' : 'primary'}`} href="/items/new">
                      Add product
                    </a>
                    <a class="button" href="/import">
                      Import products
                    </a>
                  </div>
                )}
              </Step>
              <Step
                isDone={hasTerms}
                title={isPickupOnly() ? 'Say where buyers collect' : 'Set up shipping or pickup'}
              >
                {!hasTerms && !setup.isRequired && !isPickupOnly() && (
                  <p class="muted">Until then, you ship anywhere for free.</p>
                )}
                <div class="row">
                  <a class={`button ${hasItems && !hasTerms ? 'primary' : ''}`} href="/shipping">
                    {isPickupOnly() ? 'Set up pickup' : 'Set shipping rates'}
                  </a>
                  {!hasTerms && !isPickupOnly() && (
                    <a class="button" href="/shipping?only=pickup">
                      Offer pickup only
                    </a>
                  )}
                </div>
              </Step>
              <Step isDone={hasLegal} title="Add your legal details and tax rate">
                {!hasLegal && (
                  <p class="muted">
                    Receipts keep the details of their sale, so do this before the first.
                  </p>
                )}
                <div class="row">
                  <a class="button" href="/balance/details">
                    Enter legal details
                  </a>
                </div>
              </Step>
              {!isPickupOnly() && (
                <Step isDone={hasBank} title="Set up payouts">
                  {!hasBank && <p class="muted">Until then, the marketplace keeps it for you.</p>}
                  <div class="row">
                    <a class="button" href="/balance/details">
                      Enter a bank account
                    </a>
                  </div>
                </Step>
              )}
              <Step
                isDone={false}
                title={`${isPickupOnly() ? 'Hand over' : 'Ship'} your first order`}
              >
                <p class="muted">It shows up here at once.</p>
              </Step>
            </ol>
            <EmailHint session={session}>to hear of new orders while the desk is closed.</EmailHint>
          </section>
        )
      }
    </Loaded>
  )
}

type StepProps = {
  readonly isDone: boolean
  readonly title: string
  readonly children: ComponentChildren
}

function Step({ isDone, title, children }: StepProps) {
  return (
    <li class={`first-step ${isDone ? 'done' : ''}`}>
      {isDone ? <CircleCheck size={24} /> : <Circle size={24} />}
      <h3>
        {title}
        {isDone && <span class="unseen"> (done)</span>}
      </h3>
      {children}
    </li>
  )
}

/**
 * Asks a seller whose legal details do not say yet whether it is a trader. A seller without legal
 * details is asked for those, and their form has the question.
 */
function AskTrader() {
  const details = useLoad('', () => session.call(() => seller.legalDetails())).value
  if (!details || details.isTrader !== undefined) return null
  return (
    <section class="setup-line" aria-label="Trader or private seller">
      <Notice tone="warning" action={<a href="/balance/details">Answer</a>}>
        Do you sell as a trader, or privately? Buyers must be told.
      </Notice>
    </section>
  )
}
