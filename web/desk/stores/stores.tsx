/** The seller's stores: which are online, what lies where, and where each order is. */
import { KeyRound, Plus, Store } from 'lucide-preact'
import { useEffect, useRef, useState } from 'preact/hooks'
import type { StoreBody } from '../../../common/stores.ts'
import type { StoreKeyBody } from '../../../seller/api/store-bodies.ts'
import { connectCommand, stateOf } from '../../../seller/api/store-words.ts'
import { newKey } from '../../kit/client-runtime.ts'
import { Badge, Button, Dialog, Empty, Field, Form, Notice } from '../../kit/components.tsx'
import { Heading } from '../../kit/frame.tsx'
import { Loaded, useAction, useLoad } from '../../kit/loading.tsx'
import { servers } from '../../kit/market.ts'
import {
  counted,
  fieldProblem,
  formProblem,
  isUndecided,
  isolated,
  timeText,
} from '../../kit/words.ts'
import { LiveBadge } from '../overview.tsx'
import { seller, session } from '../seller.ts'
import { Orders } from './orders.tsx'
import { Stock } from './stock.tsx'

const REFRESH_MS = 3_000

export function StoresPage() {
  const [round, setRound] = useState(0)
  const refresh = () => setRound((before) => before + 1)
  /** The store that is to get a key. `new`: it does not exist yet. */
  const [keyFor, setKeyFor] = useState<StoreBody | 'new'>()
  const stores = useLoad(String(round), () => session.call(() => seller.listStores()))
  // Not from the feed: a store goes offline by saying nothing.
  useEffect(() => {
    const timer = stores.isBusy ? undefined : setTimeout(refresh, REFRESH_MS)
    return () => clearTimeout(timer)
  }, [stores.isBusy])
  return (
    <>
      <Heading title="Your stores">
        <div class="row">
          <LiveBadge />
          <Button look="primary" icon={Plus} onClick={() => setKeyFor('new')}>
            Add store
          </Button>
        </div>
      </Heading>
      {keyFor && <KeyDialog store={keyFor} onMade={refresh} onClose={() => setKeyFor(undefined)} />}
      <Loaded from={stores}>
        {(all) =>
          all.length === 0 ? (
            <Empty icon={Store} title="You have no stores">
              <p>
                A store is a shop on the street. Its till sells without a network, and it delivers
                your online orders.
              </p>
            </Empty>
          ) : (
            <>
              <div class="stores">
                {all.map((store) => (
                  <StoreCard key={store.id} store={store} onNewKey={() => setKeyFor(store)} />
                ))}
              </div>
              <div class="with-side">
                <Stock stores={all} round={round} onChange={refresh} />
                <Orders stores={all} round={round} onChange={refresh} />
              </div>
            </>
          )
        }
      </Loaded>
    </>
  )
}

const tones = { online: 'good', offline: 'warning', 'no till yet': 'plain' } as const

function StoreCard(props: { readonly store: StoreBody; readonly onNewKey: () => void }) {
  const { id, name, isOnline, heardAt, openOrders, mustCount } = props.store
  const state = stateOf(props.store)
  return (
    <article class="card stack tight" aria-label={name}>
      <div class="row spread">
        <h2>
          <bdi>{name}</bdi>
        </h2>
        <Button
          look="quiet"
          icon={KeyRound}
          label={`New key for ${isolated(name)}`}
          onClick={props.onNewKey}
        />
      </div>
      <div class="row">
        <Badge tone={tones[state]}>{state}</Badge>
        {mustCount && <Badge tone="bad">must count its stock</Badge>}
      </div>
      <small class="muted">
        Store {id} · {counted(openOrders, 'open order')}
        {!isOnline && heardAt !== null && ` · last heard ${timeText(heardAt)}`}
      </small>
    </article>
  )
}

type KeyProps = {
  readonly store: StoreBody | 'new'
  readonly onMade: () => void
  readonly onClose: () => void
}

/** Opens a store, or replaces its key. Then shows the key. */
function KeyDialog({ store, onMade, onClose }: KeyProps) {
  const [made, setMade] = useState<StoreKeyBody>()
  const idempotencyKey = useRef(newKey())
  const { isBusy, error, run } = useAction((error) => {
    if (!isUndecided(error)) idempotencyKey.current = newKey()
  })
  const make = (name: string) =>
    run(async () => {
      const write = { idempotencyKey: idempotencyKey.current }
      const call = () =>
        store === 'new'
          ? seller.openStore({ name }, write)
          : seller.replaceStoreKey(store.id, write)
      setMade(await session.require(call))
      onMade()
    })
  const title = store === 'new' ? 'Add store' : `New key for ${isolated(store.name)}`
  if (made !== undefined) {
    return (
      <Dialog title={`The key of store ${made.id}`} onClose={onClose}>
        <p>On the machine of its till, run this command:</p>
        <pre>{`${connectCommand(made.id)} --server ${servers.join(',')}`}</pre>
        <p>It asks for this key, which is shown only now. If it is lost, make a new one.</p>
        <pre class="key">{made.key}</pre>
        <Button look="primary" onClick={onClose}>
          Done
        </Button>
      </Dialog>
    )
  }
  return (
    <Dialog title={title} onClose={onClose}>
      <Form onSubmit={(text) => make(text('name'))}>
        {store === 'new' ? (
          <Field label="Name" name="name" required problem={fieldProblem(error, 'name')} />
        ) : (
          <p>
            The old key stops working. The till can sell, but not report, until it has the new one.
          </p>
        )}
        {formProblem(error) && <Notice tone="bad">{formProblem(error)}</Notice>}
        <Button type="submit" look="primary" isBusy={isBusy}>
          {store === 'new' ? 'Add' : 'Replace the key'}
        </Button>
      </Form>
    </Dialog>
  )
}
