/** Downloading one's data, and deleting the account. */
import { Download, Hand } from 'lucide-preact'
import { useState } from 'preact/hooks'
import type { orderMethods } from '../../../roles/api/order-client.ts'
import type { OrderBody } from '../../../roles/api/orders.ts'
import { brand } from '../brand/brand.tsx'
import { newKey } from '../client-runtime.ts'
import { Button, Empty, Tick } from '../components.tsx'
import { Heading, toast, toastProblem } from '../frame.tsx'
import { Loaded, useAction, useLoad } from '../loading.tsx'
import { saveFile } from '../save-file.ts'
import type { Session } from '../session.ts'
import { hasCode, timeText } from '../words.ts'
import { PasswordDialog, Section } from './parts.tsx'

type Props = { readonly session: Session }

export function DownloadSection({ session }: Props) {
  const { isBusy, run } = useAction(toastProblem)
  const download = () =>
    run(async () => {
      const all = await session.call(() => session.client.downloadData())
      saveFile(
        'my-data.json',
        new Blob([JSON.stringify(all, null, 2)], { type: 'application/json' }),
      )
      toast('my-data.json has your data.')
    })
  return (
    <Section
      title="Your data"
      note="Your account and what you have bought or sold, in one JSON file."
      action={
        <Button icon={Download} isBusy={isBusy} onClick={download}>
          Download my data
        </Button>
      }
    />
  )
}

export type OwnOrders = Pick<ReturnType<typeof orderMethods>, 'listOrders'> & {
  /** Of the page that shows the order. */
  pathOf(order: OrderBody): string
}

const effects = {
  buyer: {
    waits: 'It waits until your open orders have ended.',
    atOnce: 'You can no longer buy anything.',
    erased: 'Your names, email address, delivery addresses, cart and what you have written.',
    kept: 'The items and amounts of your orders and refunds, without your name.',
  },
  seller: {
    waits: 'Your balance must be zero, and it waits until your open orders have ended.',
    atOnce: 'All your products are unpublished.',
    erased:
      'Your names, email address, bank account, the names of your stores, and your notes on orders.',
    kept: 'Your sales, refunds and payouts, and the texts and pictures of your products, without your name. Your buyers’ receipts keep your legal details.',
  },
}

type DeletionProps = Props & {
  /** Nothing was open, so the account is gone within moments. */
  readonly onGone: () => void
}

export function DeletionSection({ session, onGone }: DeletionProps) {
  const [isOpen, setOpen] = useState(false)
  // After an unknown outcome the account may be gone. Only the same key gets the answer then.
  const [idempotencyKey] = useState(newKey)
  const { waits, atOnce, erased, kept } = effects[session.role]
  async function remove(password: string): Promise<void> {
    const waiting = await session.call(() =>
      session.client.deleteAccount({ password }, { idempotencyKey }),
    )
    if (waiting.openOrderIds.length === 0 && !waiting.hasPurchasesUnderWay) {
      await session.logOut()
      onGone()
    } else await session.refreshAccount()
    scrollTo(0, 0)
  }
  return (
    <Section
      title="Delete your account"
      note={`This is final. ${waits}`}
      action={
        <Button look="danger" onClick={() => setOpen(true)}>
          Delete account
        </Button>
      }
    >
      {isOpen && (
        <PasswordDialog
          session={session}
          title="Delete your account?"
          action="Delete my account"
          isDangerous
          work={remove}
          after={() => (
            <Tick label="I understand that this cannot be undone" name="isSure" required />
          )}
          remedy={(error) =>
            hasCode(error, 'BALANCE_OPEN') && <a href="/balance">View your balance.</a>
          }
          onClose={() => setOpen(false)}
        >
          {() => (
            <dl class="effects">
              <dt>At once</dt>
              <dd>{atOnce} You can still finish your open orders.</dd>
              <dt>Erased when no order is open any more</dt>
              <dd>{erased} Logs and older backups have them for a time.</dd>
              <dt>What stays</dt>
              <dd>{kept}</dd>
            </dl>
          )}
        </PasswordDialog>
      )}
    </Section>
  )
}

const SHOWN_MAX = 10

async function openOrders({ listOrders }: OwnOrders) {
  const pages = await Promise.all([
    listOrders({ state: 'open', limit: SHOWN_MAX }),
    listOrders({ returns: 'requested', limit: SHOWN_MAX }),
  ])
  const byId = new Map(pages.flatMap(({ items }) => items).map((order) => [order.id, order]))
  return { open: [...byId.values()], hasMore: pages.some(({ next }) => next !== null) }
}

/** For an account that is being deleted. */
export function WaitingSection({ session, orders }: Props & { readonly orders: OwnOrders }) {
  const loading = useLoad('', () => session.call(() => openOrders(orders)))
  return (
    <Section
      title="What the deletion waits for"
      note="Then your account is erased, and you are logged out. Download your data before that."
    >
      <Loaded from={loading}>
        {({ open, hasMore }) =>
          open.length === 0 ? (
            <p>No order is open. It only waits for money that is under way.</p>
          ) : (
            <ul class="lines">
              {open.map((order) => (
                <li key={order.id} class="row spread">
                  <a href={orders.pathOf(order)}>
                    Order {order.id} of {timeText(order.placedAt)}
                  </a>
                  <span class="muted">
                    {order.state === 'open' ? 'To be shipped or cancelled' : 'A return is open'}
                  </span>
                </li>
              ))}
              {hasMore && (
                <li>
                  <a href="/orders">And more of your orders</a>
                </li>
              )}
            </ul>
          )
        }
      </Loaded>
    </Section>
  )
}

export function Goodbye() {
  return (
    <div class="stack wide column">
      <Heading title="Goodbye" />
      <Empty icon={Hand} title="Your account is being erased now">
        <p>
          Nothing was open, so there is nothing more for you to do. Thank you for having been at{' '}
          <bdi>{brand.value.name}</bdi>.
        </p>
      </Empty>
    </div>
  )
}
