/** Selling: tap items into the basket, then sell them with one button. */
import { ChevronDown, ChevronUp, Minus, Plus, ShoppingBasket } from 'lucide-preact'
import { useState } from 'preact/hooks'
import { unitsIn } from '../../common/money.ts'
import { ApiProblem } from '../../roles/api/api-problem.ts'
import type { Receipt, Shelf, TillView } from '../../seller/till/view.ts'
import { Button, Dialog, Empty, Notice } from '../kit/components.tsx'
import { Heading } from '../kit/frame.tsx'
import { useAction } from '../kit/loading.tsx'
import { abridged, hasCode, isUndecided, isolated } from '../kit/words.ts'
import { add, basket, doubt, forgetMissed, newBasket, printed, warning } from './basket.ts'
import { Finder } from './finder.tsx'
import { ReceiptDialog } from './receipts.tsx'
import { act, moneyText, troubleText } from './till.ts'

export function SellPage({ view: { status, shelves } }: { readonly view: TillView }) {
  return (
    <>
      <Heading title={status.name || `Store ${status.storeId}`} />
      {shelves.length === 0 ? (
        <Empty icon={ShoppingBasket} title="This store has no items yet">
          <p>The seller transfers stock at the desk, under Stores.</p>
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
  const { isBusy, error, run } = useAction((error) => {
    if (!isUndecided(error)) doubt.end({ ...basket.value, isInDoubt: false })
    if (error instanceof ApiProblem && hasCode(error, 'OUT_OF_STOCK')) warning.value = error.detail
  })
  // Only a narrow screen ever hides the lines.
  const [isOpen, setOpen] = useState(false)
  const lines = [...basket.value.units].flatMap(([id, quantity]) => {
    const shelf = shelves.find(({ itemId }) => itemId === id)
    return shelf ? [{ ...shelf, quantity }] : []
  })
  const sell = (anyway: boolean) =>
    run(async () => {
      warning.value = undefined
      forgetMissed()
      doubt.begin()
      const sold = lines.map(({ itemId, quantity }) => ({ itemId, quantity }))
      printed.value = await act<Receipt>('/v1/sales', { id: basket.value.id, lines: sold, anyway })
      doubt.end(newBasket())
      setOpen(false)
    })
  const dismiss = (): void => {
    warning.value = undefined
    printed.value = undefined
  }
  const amount = lines.reduce((sum, { price, quantity }) => sum + price.amount * quantity, 0)
  const isOff = basket.value.isInDoubt
  return (
    <section class={`card stack basket ${isOpen ? '' : 'folded'}`} aria-label="Cart">
      <div class="row spread">
        <h2>Cart</h2>
        {lines.length > 0 && (
          <Button
            look="quiet"
            isOff={isOff}
            onClick={() => {
              basket.value = newBasket()
            }}
          >
            Clear cart
          </Button>
        )}
      </div>
      {lines.length === 0 && <p class="muted">Scan or tap an item to add it.</p>}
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
      <div class="basket-end">
        <button
          type="button"
          class="button fold"
          aria-expanded={isOpen}
          onClick={() => setOpen(!isOpen)}
        >
          {isOpen ? <ChevronDown size={18} /> : <ChevronUp size={18} />}
          Cart {lines.length > 0 && <span class="count">{unitsIn(lines)}</span>}
        </button>
        <Button
          look="primary"
          isBusy={isBusy}
          isOff={lines.length === 0}
          onClick={() => sell(false)}
        >
          Sell {lines[0] && moneyText({ ...lines[0].price, amount })}
        </Button>
      </div>
      {warning.value && (
        <Dialog title="Sell it anyway?" onClose={dismiss}>
          {warning.value.split('\n').map((line) => (
            <p key={line}>{line}</p>
          ))}
          <p class="muted">An order that loses its items goes to another store, or is refunded.</p>
          <div class="pair">
            <Button onClick={dismiss}>Do not sell</Button>
            <Button look="primary" onClick={() => sell(true)}>
              Sell anyway
            </Button>
          </div>
        </Dialog>
      )}
      {printed.value && <ReceiptDialog receipt={printed.value} onClose={dismiss} />}
    </section>
  )
}
