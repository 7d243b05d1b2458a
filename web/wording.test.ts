/** Pages and mails use the words of Shopify and Etsy. Identifiers and comments may use others. */
import { readdirSync, readFileSync } from 'node:fs'
import { join } from 'node:path'
import { expect, it } from 'vitest'

const root = join(import.meta.dirname, '..')

const avoided: readonly (readonly [pattern: RegExp, instead: string])[] = [
  [/['"`>] ?Postage\b|\bPostage:|\b([Tt]he|of|new|its) postage\b/, 'shipping'],
  [/\b[Pp]ut (one |items )?up\b/, 'add'],
  [/['"`>] ?Goods\b|\b([Tt]he|[Aa]ll|your) goods\b/, 'items, or Subtotal'],
  [/\b[Ee]-mail\b/, 'email'],
  [/\b[Ff]ree from\b/, 'Free shipping over'],
  [/\bUnits (of|to add)\b/, 'Quantity'],
  [/\bIt is yours\b/, 'Order confirmed'],
  [/\bMake a run\b/, 'Pay sellers'],
  [/['"]Record['"]/, 'Activity log'],
  [/\bWhat (sells|is new)\b/, 'Best sellers, New arrivals'],
  [/\bI am new here\b/, 'Sign up'],
  [/\b[Pp]urchase \$?\{[\w.]*(purchaseId|id)\}/, "the order's number"],
  [/(?<!of )\b[Ss]eller \$?\{[\w.]*sellerId\}/, "the shop's name"],
  [/<code>[A-Z]+_[A-Z_]+</, 'what the setting does'],
]

const withoutComments = (source: string): string =>
  source.replace(/(?<=^|[\s{])\/\*.*?\*\/|(?<=^|\s)\/\/[^\n]*/gs, '').replace(/\s+/g, ' ')

it('pages and mails have no words that shoppers would have to learn', () => {
  const files = ['web', 'integrations/mail/letters'].flatMap((folder) =>
    readdirSync(join(root, folder), { recursive: true, encoding: 'utf8' }).map((name) =>
      join(folder, name),
    ),
  )
  expect(files).toContain(join('web', 'shop', 'checkout.tsx'))
  const found = files
    .filter((file) => /(?<!\.test)\.tsx?$/.test(file))
    .flatMap((file) => {
      const text = withoutComments(readFileSync(join(root, file), 'utf8'))
      return avoided.flatMap(([pattern, instead]) => {
        const [words] = pattern.exec(text) ?? []
        return words === undefined ? [] : `${file}: "${words}". Say: ${instead}`
      })
    })
  expect(found).toEqual([])
})
