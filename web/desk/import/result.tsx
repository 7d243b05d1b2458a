/** What an import has done, and what is left for the seller to do. */
import type { Outcome } from '../../../seller/import/run.ts'
import { Notice } from '../../kit/components.tsx'
import { counted } from '../../kit/words.ts'
import { Decisions } from './decisions.tsx'
import { Problems, Shortfalls, takeFocus } from './summary.tsx'

export type Ended = { readonly outcome: Outcome; readonly shortfalls: readonly string[] }

export function Result({ outcome, shortfalls }: Ended) {
  const { created, drafts, existing, updated, invalid, problems } = outcome
  const onlyUpdated = created === 0 && updated > 0
  return (
    <div class="stack import" tabIndex={-1} ref={takeFocus}>
      <Shortfalls texts={created > 0 ? shortfalls : []}>
        <p>
          You can change that under <a href="/items">Products</a>, or undo the import and drop the
          file again.
        </p>
      </Shortfalls>
      <Decisions outcome={outcome} />
      <Notice tone="good">
        {!onlyUpdated && `${counted(created, 'product')} added.`}
        {drafts > 0 && ` Not published: ${counted(drafts, 'new draft')}.`}
        {!onlyUpdated && existing > 0 && ` You had ${existing.toLocaleString()} already.`}
        {updated > 0 && ` ${counted(updated, 'product')} updated.`}
        {invalid > 0 && ` ${counted(invalid, 'line')} left out.`}{' '}
        <a href="/items">See your products.</a>
      </Notice>
      <Problems problems={problems} />
    </div>
  )
}
