/** What a SEPA file adds to a fetch: the account that pays, and the payouts that it cannot have. */
import { useState } from 'preact/hooks'
import type { RunDetailBody } from '../../../office/api/money/bodies.ts'
import type { OwnAccount } from '../../../office/api/money/requests.ts'
import { sepaObstacleTexts } from '../../../office/api/money/words.ts'
import { Field } from '../../kit/components.tsx'
import { stored } from '../../kit/settings.ts'
import { fieldProblem } from '../../kit/words.ts'

export const lastOwnAccount = stored<OwnAccount>('own bank account')

export const ownAccountFields = ['sepa.holder', 'sepa.iban', 'sepa.bic']

export const ownAccountIn = (text: (name: string) => string): OwnAccount => ({
  holder: text('holder'),
  iban: text('iban'),
  bic: text('bic'),
})

export function OwnAccountFields({ error }: { readonly error: unknown }) {
  const [last] = useState(lastOwnAccount.read)
  const field = (name: keyof OwnAccount) => ({
    name,
    defaultValue: last?.[name] ?? '',
    problem: fieldProblem(error, `sepa.${name}`),
  })
  return (
    <>
      <Field label="IBAN that pays" required {...field('iban')} />
      <Field label="Its holder" required {...field('holder')} />
      <Field label="Its BIC" hint="Optional. Some banks ask for it." {...field('bic')} />
    </>
  )
}

const REASONS_SHOWN = 5

/** Why SEPA cannot pay some payouts. */
export function SepaReasons({ reasons }: Pick<RunDetailBody['unfiled'], 'reasons'>) {
  if (reasons.length === 0) return null
  const further = reasons.length - REASONS_SHOWN
  return (
    <ul>
      {reasons.slice(0, REASONS_SHOWN).map(({ payoutId, why }) => (
        <li key={payoutId}>
          {payoutId}: {sepaObstacleTexts[why]}
        </li>
      ))}
      {further > 0 && <li>{further.toLocaleString()} more</li>}
    </ul>
  )
}
