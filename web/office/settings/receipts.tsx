/** The legal details of the marketplace itself. */
import { Loaded } from '../../kit/loading.tsx'
import { LegalDetailsForm } from '../../kit/money/legal-form.tsx'
import { call } from '../office.ts'
import { Card } from '../parts/layout.tsx'
import { act, useView } from '../views.ts'

export function Receipts() {
  return (
    <Loaded from={useView('', () => call('GET /v1/legal-details'))}>
      {({ legal }) => (
        <div class="halves">
          <Card title="Your legal details">
            <p class="muted">
              They are shown on the receipts for what the marketplace sells itself. Sellers enter
              their own at the desk.
            </p>
            <LegalDetailsForm
              details={legal}
              save={(details) => act(() => call('PUT /v1/legal-details', details))}
            />
          </Card>
        </div>
      )}
    </Loaded>
  )
}
