/** Selling: tap items into the basket, then sell them with one button. */
import { signal } from '@preact/signals'
import { Minus, Plus, ShoppingBasket } from 'lucide-preact'
import { useState } from 'preact/hooks'
import { ApiProblem } from '../../roles/api/api-problem.ts'
import type { Receipt, Shelf, TillView } from '../../till/view.ts'
import { newKey } from '../kit/client-runtime.ts'
import { Button, Dialog, Empty, Notice } from '../kit/components.tsx'
import { Heading } from '../kit/frame.tsx'
import { useAction } from '../kit/loading.tsx'
import { abridged, hasCode, isUndecided, isolated } from '../kit/words.ts'
import { Finder } from './finder.tsx'
import { ReceiptDialog } from './receipts.tsx'
import { act, moneyText, troubleText } from './till.ts'

const newBasket = () => ({
  /** The same for each attempt, so that a lost answer cannot double the sale. */
  id: newKey().replaceAll('-', '').padEnd(8, '0').slice(0, 32),
  units: new Map<string, number>() as ReadonlyMap<string, number>,
  /** It may be sold already. It cannot change until the till has said so. */
  isInDoubt: false,
})

/** It outlasts a look at the orders. */
const basket = signal(newBasket())

function add(itemId: string, more: number): void {
  if (basket.value.isInDoubt) return
  const units = new Map(basket.value.units)
  const quantity = (units.get(itemId) ?? 0) + more
  if (quantity > 0) units.set(itemId, quantity)
  else units.delete(itemId)
  basket.value = { ...basket.value, units }
}

export function SellPage({ view: { status, shelves } }: { readonly view: TillView }) {
  return (
    <>
      <Heading title={status.name || `Store ${status.storeId}`} />
      {shelves.length === 0 ? (
        <Empty icon={ShoppingBasket} title="This store has no items yet">
          <p>The seller hands them out at the desk, under Stores.</p>
        </Empty>
      ) : (
        <div class="with-side">
          <Finder shelves={shelves} onEnter={({ itemId }) => add(itemId, 1)}>
            {(found) => (
              <ul class="tiles">
                {found.map((shelf) => (
                  <Tile key={shelf.itemId} shelf={shelf} />
                ))}
              </ul>
            )}
          </Finder>
          <Basket shelves={shelves} />
        </div>
      )}
    </>
  )
}

function Tile({ shelf: { itemId, name, price, own } }: { readonly shelf: Shelf }) {
  const taken = basket.value.units.get(itemId)
  return (
    <li>
      <button type="button" class="card tile" onClick={() => add(itemId, 1)}>
        <bdi title={name}>{abridged(name)}</bdi>
        <strong class="figure">{moneyText(price)}</strong>
        <small class={own > 0 ? 'muted' : 'bad-text'}>{own || 'None'} for the till</small>
        {taken && <span class="count">{taken}</span>}
      </button>
    </li>
  )
}

function Basket({ shelves }: { readonly shelves: readonly Shelf[] }) {
  const [receipt, setReceipt] = useState<Receipt>()
  const [warning, setWarning] = useState<string>()
  const { isBusy, error, run } = useAction((error) => {
    basket.value = { ...basket.value, isInDoubt: isUndecided(error) }
    if (error instanceof ApiProblem && hasCode(error, 'OUT_OF_STOCK')) setWarning(error.detail)
  })
  const lines = [...basket.value.units].flatMap(([id, quantity]) => {
    const shelf = shelves.find(({ itemId }) => itemId === id)
    return shelf ? [{ ...shelf, quantity }] : []
  })
  const sell = (anyway: boolean) =>
    run(async () => {
      setWarning(undefined)
      basket.value = { ...basket.value, isInDoubt: true }
      const sold = lines.map(({ itemId, quantity }) => ({ itemId, quantity }))
      setReceipt(await act<Receipt>('/v1/sales', { id: basket.value.id, lines: sold, anyway }))
      basket.value = newBasket()
    })
  const amount = lines.reduce((sum, { price, quantity }) => sum + price.amount * quantity, 0)
  const isOff = basket.value.isInDoubt
  return (
    <section class="card stack basket" aria-label="Basket">
      <div class="row spread">
        <h2>Basket</h2>
        {lines.length > 0 && (
          <Button
            look="quiet"
            isOff={isOff}
            onClick={() => {
              basket.value = newBasket()
            }}
          >
            Empty it
          </Button>
        )}
      </div>
      {lines.length === 0 && <p class="muted">Tap an item to add it.</p>}
      {lines.map(({ itemId, name, quantity, price }) => (
        <div key={itemId} class="basket-line">
          <div class="stack tight">
            <bdi>{name}</bdi>
            <small class="muted">{moneyText(price)}</small>
          </div>
          <Button
            icon={Minus}
            label={`One less of ${isolated(name)}`}
            isOff={isOff}
            onClick={() => add(itemId, -1)}
          />
          <span class="figure">{quantity}</span>
          <Button
            icon={Plus}
            label={`One more of ${isolated(name)}`}
            isOff={isOff}
            onClick={() => add(itemId, 1)}
          />
        </div>
      ))}
      {error !== undefined && !hasCode(error, 'OUT_OF_STOCK') && (
        <Notice tone="bad">
          {troubleText(error)} {isOff && 'Press Sell again. It will not be sold twice.'}
        </Notice>
      )}
      <Button look="primary" isBusy={isBusy} isOff={lines.length === 0} onClick={() => sell(false)}>
        Sell {lines[0] && moneyText({ ...lines[0].price, amount })}
      </Button>
      {warning && (
        <Dialog title="Sell it anyway?" onClose={() => setWarning(undefined)}>
          {warning.split('\n').map((line) => (
            <p key={line}>{line}</p>
          ))}
          <p class="muted">An order that loses its units goes to another store, or is refunded.</p>
          <div class="pair">
            <Button onClick={() => setWarning(undefined)}>Do not sell</Button>
            <Button look="primary" onClick={() => sell(true)}>
              Sell anyway
            </Button>
          </div>
        </Dialog>
      )}
      {receipt && <ReceiptDialog receipt={receipt} onClose={() => setReceipt(undefined)} />}
    </section>
  )
}
