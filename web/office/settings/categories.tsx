/** The names of the categories. Items have only the numbers, so renaming changes no item. */
import { Plus, Trash2 } from 'lucide-preact'
import { useState } from 'preact/hooks'
import { CATEGORY_MAX } from '../../../common/ids.ts'
import { settingLimits } from '../../../common/office/settings.ts'
import type { SettingsBody } from '../../../office/api/marketplace-bodies.ts'
import { Button, Field, Form } from '../../kit/components.tsx'
import { fieldProblem } from '../../kit/words.ts'
import { call } from '../office.ts'
import { Problem, useWork } from '../parts/action.tsx'
import { Card } from '../parts/layout.tsx'

type Category = SettingsBody['categories'][number]

/** Above the others, if it can: a gap may be a removed category that still has items. */
function freeNumber(rows: readonly Category[], saved: readonly Category[]): number | undefined {
  const next = Math.max(-1, ...[...rows, ...saved].map(({ id }) => id)) + 1
  if (next <= CATEGORY_MAX) return next
  const numbers = Array.from({ length: CATEGORY_MAX + 1 }, (_, number) => number)
  return numbers.find((number) => rows.every(({ id }) => id !== number))
}

export function Categories({ settings }: { readonly settings: SettingsBody }) {
  const [rows, setRows] = useState(settings.categories)
  const { isBusy, error, submit } = useWork(async () => {
    setRows((await call('PATCH /v1/settings', { categories: rows })).categories)
    return 'The categories are saved.'
  })
  const free = freeNumber(rows, settings.categories)
  const rename = (id: number, name: string) =>
    setRows(rows.map((row) => (row.id === id ? { id, name } : row)))
  const fields = rows.map((_, place) => `categories.${place}.name`)
  return (
    <Card title="Categories">
      <p class="muted">
        Sellers choose from these, and buyers browse by them. If you remove one, its products stay
        for sale under its number. If you remove all, the default categories come back.
      </p>
      <Form onSubmit={submit}>
        <div class="categories">
          {rows.map(({ id, name }, place) => (
            <div key={id}>
              <Field
                label={`Category ${id}`}
                dir="auto"
                required
                maxLength={settingLimits.categoryName}
                value={name}
                hint={
                  settings.categories.some((saved) => saved.id === id)
                    ? undefined
                    : `Any products that still have the number ${id} will be in it.`
                }
                problem={fieldProblem(error, fields[place] ?? '')}
                onInput={(event) => rename(id, event.currentTarget.value)}
              />
              <Button
                look="quiet"
                icon={Trash2}
                label={`Remove category ${id}`}
                onClick={() => setRows(rows.filter((row) => row.id !== id))}
              />
            </div>
          ))}
        </div>
        <Problem error={error} fields={fields} />
        <div class="row">
          <Button type="submit" look="primary" isBusy={isBusy}>
            Save
          </Button>
          {free !== undefined && (
            <Button icon={Plus} onClick={() => setRows([...rows, { id: free, name: '' }])}>
              Add a category
            </Button>
          )}
        </div>
      </Form>
    </Card>
  )
}
