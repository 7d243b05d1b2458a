/** What a seller has published about the shop, also while the public cannot see it. */
import type { WholeShopBody } from '../../../roles/api/shops.ts'
import { useWithheld } from '../../kit/withheld.ts'
import { timeText } from '../../kit/words.ts'
import { Card, Facts } from '../parts/layout.tsx'

const linesOf = (text: string | undefined) =>
  text?.split('\n').map((line, place) => (
    <div key={place} dir="auto">
      {line}
    </div>
  ))

export function ShopCard({ shop }: { readonly shop: WholeShopBody }) {
  const { logo, text, place, hours, email, phone, dispatchDays, returnPolicy, formerNames } = shop
  const renames = formerNames.toReversed().map(({ name, until }, at) => (
    <div key={at}>
      <bdi>{name}</bdi> <small class="muted">until {timeText(until)}</small>
    </div>
  ))
  const logoUrl = useWithheld(logo)
  const facts = {
    Logo: logoUrl && <img class="logo" src={logoUrl} alt="The shop’s logo" />,
    About: linesOf(text),
    Location: linesOf(place),
    'Opening hours': linesOf(hours),
    'Public email': email,
    'Public phone': phone,
    'Days to dispatch': dispatchDays?.toString(),
    'Return policy': linesOf(returnPolicy),
    'Former names': renames.length > 0 && renames,
  }
  return (
    <Card title="Shop page">
      {Object.values(facts).some(Boolean) ? (
        <Facts of={facts} />
      ) : (
        <p class="muted">The seller has published nothing but the name.</p>
      )}
    </Card>
  )
}
