/** The first page: what waits for a decision, the sales, and the ways to the other sites. */
import { useState } from 'preact/hooks'
import type { OverviewBody } from '../../../office/api/marketplace-bodies.ts'
import { Choice } from '../../kit/components.tsx'
import { Heading } from '../../kit/frame.tsx'
import { Loaded, useLoad } from '../../kit/loading.tsx'
import { moneyText, settings } from '../../kit/market.ts'
import { counted, dayText } from '../../kit/words.ts'
import { call, site } from '../office.ts'
import { Card, Missing, Outside } from '../parts/layout.tsx'
import { useRefresh, useView } from '../views.ts'
import { refreshEveryMs, WaitingCard } from './waiting.tsx'
import '../../kit/chart.css'
import './overview.css'

const periods = [7, 30, 90, 365] as const
type Period = (typeof periods)[number]

const { timeZone } = new Intl.DateTimeFormat().resolvedOptions()

export function OverviewPage() {
  const [days, setDays] = useState<Period>(30)
  const overview = useView(String(days), () => call('GET /v1/overview', { days, timeZone }))
  const clusterPage = useView('', () => call('GET /v1/links')).value?.clusterPage
  useRefresh(overview, refreshEveryMs)
  const choice = (
    <Choice
      label="Period"
      value={String(days)}
      options={periods.map((period) => [String(period), `${period} days`])}
      onChange={(chosen) => setDays(Number(chosen) as Period)}
    />
  )
  return (
    <>
      <Heading title="Overview">
        <div class="row">
          {site.shopUrl && <Outside href={site.shopUrl}>Shop</Outside>}
          {site.deskUrl && <Outside href={site.deskUrl}>Desk</Outside>}
          {clusterPage && <Outside href={clusterPage}>Cluster</Outside>}
        </div>
      </Heading>
      <Loaded from={overview}>
        {(value) => (
          <>
            <Missing sentences={value.missing} />
            <WaitingCard waiting={value.waiting} />
            <Card title="Sales" action={choice}>
              <Sales {...value} />
            </Card>
          </>
        )}
      </Loaded>
    </>
  )
}

function Sales({ days, total, timeZone }: OverviewBody) {
  const figures = {
    Sales: moneyText(total.amount),
    Refunded: moneyText(total.refunded),
    Purchases: total.purchases.toLocaleString(),
  }
  // A day's refunds are negative if a dispute that is won after all has reversed earlier ones.
  const busy = days.filter(({ purchases, refunded }) => purchases > 0 || refunded.amount !== 0)
  return (
    <>
      <dl class="totals">
        {Object.entries(figures).map(([name, figure]) => (
          <div key={name} class={name.toLowerCase()}>
            <dt class="muted">{name}</dt>
            <dd class="figure">{figure}</dd>
          </div>
        ))}
      </dl>
      {busy.length === 0 ? (
        <p class="muted">
          Nothing was sold in the last {days.length} days. Each day's sales would be a bar here.
        </p>
      ) : (
        <>
          <SalesChart days={days} />
          <details>
            <summary>The days as a table</summary>
            <table>
              <thead>
                <tr>
                  <th>Day</th>
                  <th class="figure">Sales</th>
                  <th class="figure">Refunded</th>
                  <th class="figure">Purchases</th>
                </tr>
              </thead>
              <tbody>
                {busy.toReversed().map(({ date, amount, refunded, purchases }) => (
                  <tr key={date}>
                    <td>{dayText(date)}</td>
                    <td class="figure">{moneyText(amount)}</td>
                    <td class="figure">{moneyText(refunded)}</td>
                    <td class="figure">{purchases.toLocaleString()}</td>
                  </tr>
                ))}
              </tbody>
            </table>
          </details>
        </>
      )}
      <small class="muted">With shipping. Days are those of the time zone {timeZone}.</small>
    </>
  )
}

/** The first load leaves the chart out, because its library is large. */
function SalesChart({ days }: Pick<OverviewBody, 'days'>) {
  const chart = useLoad('', () => import('../../kit/chart.tsx'))
  const reading = (place: number): string => {
    const { amount, purchases, refunded } = days[place] as (typeof days)[number]
    const paid = `${moneyText(amount)} in ${counted(purchases, 'purchase')}`
    return refunded.amount !== 0 ? `${paid}, ${moneyText(refunded)} refunded` : paid
  }
  return (
    <Loaded from={chart}>
      {({ DayChart }) => (
        <DayChart
          caption={`${settings.currency} per day`}
          dates={days.map(({ date }) => date)}
          series={[
            { amounts: days.map((day) => day.amount.amount), colour: '--accent', look: 'bars' },
            {
              amounts: days.map((day) => day.refunded.amount),
              colour: '--contrast',
              look: 'thin bars',
            },
          ]}
          reading={reading}
        />
      )}
    </Loaded>
  )
}
