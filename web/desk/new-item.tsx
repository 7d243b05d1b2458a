/** The form that puts up one item. */
import { useEffect, useRef, useState } from 'preact/hooks'
import type { ItemRequest } from '../../seller/api.ts'
import { ApiProblem } from '../../shop/api-problem.ts'
import { newKey } from '../kit/client-runtime.ts'
import { Button, Dialog, Field, Form, Notice, Select } from '../kit/components.tsx'
import { toast } from '../kit/frame.tsx'
import { useAction } from '../kit/loading.tsx'
import { categories, categoryName, moneyFrom, priceHint, settings } from '../kit/market.ts'
import { Picture } from '../kit/picture.tsx'
import { fieldProblem, formProblem, hasCode, isolated, problemText } from '../kit/words.ts'
import { PictureInput, shrink } from './pictures.tsx'
import { news, noteItems, seller, session } from './seller.ts'

const unnamed = Array.from({ length: 100 }, (_, number) => number).filter(
  (number) => !categories.includes(number),
)
const categoryOptions = [...categories, ...unnamed].map(
  (number) => [String(number), categoryName(number)] as const,
)
const conditions = [
  ['new', 'New'],
  ['used', 'Used'],
] as const

export function NewItem({ onClose }: { onClose(): void }) {
  const [category, setCategory] = useState('')
  const [condition, setCondition] = useState('new')
  const picture = usePicture()
  const { isBusy, error, run } = useAction()
  /** One for the whole form. So a second click after a lost answer cannot make a second item. */
  const key = useRef(newKey())
  const submit = (text: (name: string) => string) =>
    run(async () => {
      const wanted = itemFrom(text, { category, condition })
      const created = session.require(() =>
        seller.createItem(wanted, { idempotencyKey: key.current }),
      )
      const { item } = await created.catch((error) => {
        if (hasCode(error, 'IDEMPOTENCY_MISMATCH')) {
          news.items.value += 1
          throw new Error(
            'Your first attempt has arrived after all. Close this, and find it in your list.',
          )
        }
        // The server refuses a wrong field before it looks at the key.
        if (hasCode(error, 'QUANTITY_LIMIT')) key.current = newKey()
        throw error
      })
      await addPicture(item.id, picture.base64)
      news.items.value += 1
      toast(`${isolated(item.name)} is put up.`)
      onClose()
    })
  const problem = formProblem(error)
  return (
    <Dialog title="Put up an item" onClose={onClose}>
      <Form onSubmit={submit}>
        <Field
          label="Name"
          name="name"
          dir="auto"
          required
          hint={`At most ${settings.itemLimits?.itemNameMax} characters.`}
          problem={fieldProblem(error, 'name')}
        />
        <div class="pair">
          <Field
            label={`Price (${settings.currency})`}
            name="price"
            inputMode="decimal"
            required
            problem={fieldProblem(error, 'price')}
          />
          <Field
            label="Units"
            name="quantity"
            inputMode="numeric"
            defaultValue="1"
            required
            problem={fieldProblem(error, 'quantity')}
          />
          <Select
            label="Category"
            value={category}
            options={[['', 'Choose one'], ...categoryOptions]}
            required
            onChange={setCategory}
          />
          <Select
            label="Condition"
            value={condition}
            options={conditions}
            onChange={setCondition}
          />
        </div>
        <Field
          label="Keywords"
          name="keywords"
          dir="auto"
          hint="Up to five words of at most eight letters. Buyers find the item by them."
          problem={fieldProblem(error, 'keywords')}
        />
        <div class="new-picture">
          <PictureInput label="Choose a picture" isBusy={picture.isBusy} onPick={picture.pick}>
            {picture.url ? (
              <img class="picture" src={picture.url} alt="What you have chosen" />
            ) : (
              <Picture item={{ name: '', keywords: [], category: Number(category) }} />
            )}
          </PictureInput>
          <small class={picture.error ? 'bad-text' : 'muted'} aria-live="polite">
            {picture.error
              ? problemText(picture.error)
              : 'Choose a picture of any size, if you like. It is made small before it is sent.'}
          </small>
        </div>
        {problem && <Notice tone="bad">{problem}</Notice>}
        <Button type="submit" look="primary" isBusy={isBusy} isOff={picture.isBusy}>
          Put it up
        </Button>
      </Form>
    </Dialog>
  )
}

function usePicture() {
  const [chosen, setChosen] = useState<{ readonly base64: string; readonly url: string }>()
  const { isBusy, error, run } = useAction()
  useEffect(() => () => chosen && URL.revokeObjectURL(chosen.url), [chosen])
  const pick = (file: File) =>
    run(async () => setChosen({ base64: await shrink(file), url: URL.createObjectURL(file) }))
  return { ...chosen, isBusy, error, pick }
}

/** Throws what a server would, for what cannot even be sent. */
function itemFrom(
  text: (name: string) => string,
  chosen: Record<'category' | 'condition', string>,
): ItemRequest {
  const price = moneyFrom(text('price'))
  if (price === undefined)
    throw new ApiProblem(400, { errors: [{ path: 'price', message: priceHint }] })
  const units = text('quantity').trim()
  return {
    name: text('name'),
    category: Number(chosen.category),
    keywords: text('keywords')
      .split(/[\s,;]+/)
      .filter((word) => word !== ''),
    condition: chosen.condition === 'used' ? 'used' : 'new',
    price,
    // The server refuses -1, and says what is allowed.
    quantity: /^\d+$/.test(units) ? Number(units) : -1,
  }
}

/** The item is there even if this fails, so the form must not stay open. */
async function addPicture(id: string, base64: string | undefined): Promise<void> {
  if (base64 === undefined) return
  try {
    noteItems([[id, (await session.call(() => seller.setPicture(id, base64))).item]])
  } catch (error) {
    toast(`The picture was not saved. ${problemText(error)}`, 'bad')
  }
}
