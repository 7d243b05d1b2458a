/** The shops whose names look like that of another shop, or of the marketplace. */
import { Check, VenetianMask } from 'lucide-preact'
import type { LookAlikeBody, ManagedAccountBody } from '../../../office/api/bodies.ts'
import { Badge, Empty } from '../../kit/components.tsx'
import { isolated, timeText } from '../../kit/words.ts'
import { call } from '../office.ts'
import { ActionDialog, Opener } from '../parts/action.tsx'
import { List } from '../parts/layout.tsx'
import { Party, uniqueNameOf } from '../parts/links.tsx'
import { Refuse, Suspend } from './actions.tsx'

export function LookAlikes() {
  return (
    <List
      load={() => call('GET /v1/look-alikes')}
      row={(one) => <LookAlike key={one.shop.account.id} {...one} />}
      empty={
        <Empty icon={VenetianMask} title="No names look alike">
          <p>A shop whose name looks like another shop’s, or like yours, shows up here.</p>
        </Empty>
      }
    />
  )
}

function LookAlike({ shop, marketplace, other, isOtherFirst }: LookAlikeBody) {
  return (
    <li class="stack">
      <Shop {...shop} isAcceptable />
      {marketplace !== null && (
        <p>
          It looks like the name of your marketplace, <bdi>{marketplace}</bdi>.
        </p>
      )}
      {other && (
        <>
          <p>
            {isOtherFirst
              ? 'It looks like this shop, which had the name first:'
              : 'It looks like this shop. It is not known which had the name first:'}
          </p>
          <Shop {...other} />
        </>
      )}
    </li>
  )
}

function Shop(props: LookAlikeBody['shop'] & { readonly isAcceptable?: boolean }) {
  const { account, namedAt, isRenamed, mixedScripts, isAcceptable } = props
  const warnings = [
    mixedScripts.length > 0 && `Mixes ${mixedScripts.join(' and ')} letters`,
    account.standing === 'unapproved' && 'Awaiting approval',
  ].filter((text) => text !== false)
  return (
    <div class="row spread">
      <div class="entry-text">
        <div class="entry-title">
          <Party account={account} />
        </div>
        <small class="muted">
          <bdi>{account.username}</bdi> · {isRenamed ? 'renamed' : 'signed up with this name'}{' '}
          {timeText(namedAt)}
        </small>
        {warnings.length > 0 && (
          <div class="row">
            {warnings.map((text) => (
              <Badge key={text} tone="warning">
                {text}
              </Badge>
            ))}
          </div>
        )}
      </div>
      <div class="row">
        {isAcceptable && <AcceptName account={account} />}
        <Refuse account={account} />
        <Suspend account={account} />
      </div>
    </div>
  )
}

function AcceptName({ account }: { readonly account: ManagedAccountBody }) {
  const name = uniqueNameOf(account)
  return (
    <Opener text="Accept name" label={`Accept name of ${name}`} icon={Check}>
      {(closing) => (
        <ActionDialog
          {...closing}
          title={`Accept the name of ${name}?`}
          verb="Accept name"
          takesNote
          work={async (text) => {
            const request = { name: account.name, note: text('note') }
            const { wasListed } = await call(
              'POST /v1/look-alikes/{id}/accept',
              account.id,
              request,
            )
            return wasListed
              ? `The name ${isolated(account.name)} is accepted.`
              : `${name} is no longer on the list.`
          }}
        >
          <p>
            The shop leaves this list for as long as it keeps this name, and its seller is no longer
            warned.
          </p>
        </ActionDialog>
      )}
    </Opener>
  )
}
