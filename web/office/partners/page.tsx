/** The operator's page about partners: who can be reached, and who owes what. */
import { Handshake, Plus } from 'lucide-preact'
import { useState } from 'preact/hooks'
import {
  catalogueText,
  debtAdvice,
  debtText,
  type Overview,
  overruledText,
  type PartnerView,
} from '../../../integrations/consortium/views.ts'
import { slow } from '../../../office/api/client.ts'
import { Badge, Button, Empty, Notice } from '../../kit/components.tsx'
import { Heading } from '../../kit/frame.tsx'
import { Loaded } from '../../kit/loading.tsx'
import { call } from '../office.ts'
import { useRefresh, useView } from '../views.ts'
import {
  AddPartner,
  ChangePartner,
  PausedNotice,
  RemovePartner,
  RevokePartner,
} from './joining.tsx'
import { moneyIn } from './money.ts'
import './partners.css'

const refreshEveryMs = 2_000

export function PartnersPage() {
  const overview = useView('', () => call('GET /v1/partners', undefined, slow))
  const [isAdding, setAdding] = useState(false)
  useRefresh(overview, refreshEveryMs)
  return (
    <>
      <Heading title={overview.value?.name ? `Partners of ${overview.value.name}` : 'Partners'}>
        <Button icon={Plus} onClick={() => setAdding(true)}>
          Add a partner
        </Button>
      </Heading>
      {isAdding && <AddPartner onClose={() => setAdding(false)} />}
      <PausedNotice partners={overview.value?.partners ?? []} />
      {overview.value?.overruled.map((name) => (
        <Notice key={name} tone="plain">
          {overruledText(name)}
        </Notice>
      ))}
      <Loaded from={overview}>
        {(value) =>
          value.partners.length === 0 ? (
            <Empty icon={Handshake} title="This marketplace has no partners">
              <p>
                Partners sell each other's products. Each would be shown here, with what you owe
                each other.
              </p>
            </Empty>
          ) : (
            <div class="partners">
              {value.partners.map((partner) => (
                <Partner key={partner.name} partner={partner} overview={value} />
              ))}
            </div>
          )
        }
      </Loaded>
    </>
  )
}

type Props = { readonly partner: PartnerView }

const dialogs = { change: ChangePartner, remove: RemovePartner, revoke: RevokePartner }

function Partner({ partner, overview }: Props & { readonly overview: Overview }) {
  const { name, isReachable, problem, items, unitsHeld, unitsMax, weOwe, theyOwe } = partner
  const [dialog, setDialog] = useState<keyof typeof dialogs>()
  const Open = dialog && dialogs[dialog]
  const money = moneyIn(overview)
  const facts = [
    ['Its products in our shop', items.toLocaleString()],
    ['Its catalogue', catalogueText(partner)],
    ['Our units that it holds', `${unitsHeld.toLocaleString()} of ${unitsMax.toLocaleString()}`],
    [`We owe it for ${overview.month}`, money(weOwe)],
    [`It owes us for ${overview.month}`, money(theyOwe)],
    ['Its unpaid debt', debtText(partner, money)],
  ]
  return (
    <section class="card stack" aria-label={name}>
      <div class="row spread">
        <h2>{name}</h2>
        <Badge tone={isReachable ? 'good' : 'bad'}>
          {isReachable ? 'Reachable' : 'Not reachable'}
        </Badge>
      </div>
      <dl>
        {facts.map(([what, value]) => (
          <div key={what} class="row spread">
            <dt class="muted">{what}</dt>
            <dd class="figure">{value}</dd>
          </div>
        ))}
      </dl>
      {problem && (
        <Notice tone="warning">Nobody can buy its products here. The reason: {problem}</Notice>
      )}
      {debtAdvice(partner) && <Notice tone="warning">{debtAdvice(partner)}</Notice>}
      <div class="row">
        <a class="button" href={`/partners/${name}`}>
          Statement
        </a>
        {partner.isListed && <Button onClick={() => setDialog('change')}>Change</Button>}
        {partner.isListed && <Button onClick={() => setDialog('remove')}>Remove</Button>}
        {!isReachable && <Button onClick={() => setDialog('revoke')}>Revoke</Button>}
      </div>
      {Open && <Open {...{ partner, overview }} onClose={() => setDialog(undefined)} />}
    </section>
  )
}
