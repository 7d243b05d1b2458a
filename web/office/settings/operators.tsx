/** Who the operators are, and one's own login. */
import { KeyRound, Trash2, UserRoundPlus } from 'lucide-preact'
import type { OperatorBody } from '../../../office/api/marketplace-bodies.ts'
import { NEW_PASSWORD_HINT } from '../../kit/account/parts.tsx'
import { Badge, Field, HiddenUsername } from '../../kit/components.tsx'
import { Loaded } from '../../kit/loading.tsx'
import { fieldProblem, isolated, timeText } from '../../kit/words.ts'
import { CodeField, codeIn } from '../login.tsx'
import { call } from '../office.ts'
import { ActionDialog, Opener } from '../parts/action.tsx'
import { Entry, ListCard } from '../parts/layout.tsx'
import { operator } from '../session.ts'
import { useView } from '../views.ts'
import { OwnTotp } from './totp.tsx'

type Own = Pick<OperatorBody, 'hasTotp'>

export function Operators() {
  return (
    <Loaded from={useView('', () => call('GET /v1/operators'))}>
      {(first) => (
        <ListCard title="Operators" first={first} row={operatorRow} empty="">
          <Add
            hasTotp={first.items.some((one) => one.username === operator.value && one.hasTotp)}
          />
        </ListCard>
      )}
    </Loaded>
  )
}

function operatorRow({ username, createdAt, hasTotp }: OperatorBody) {
  const isSelf = username === operator.value
  const own = (
    <>
      <ChangePassword hasTotp={hasTotp} />
      <OwnTotp hasTotp={hasTotp} />
    </>
  )
  return (
    <Entry
      key={username}
      title={
        <>
          <bdi>{username}</bdi> {isSelf && <Badge>You</Badge>}{' '}
          {hasTotp && <Badge tone="good">Two-step authentication</Badge>}
        </>
      }
      about={`Since ${timeText(createdAt)}`}
      end={isSelf ? own : <Remove username={username} />}
    />
  )
}

const newPassword = {
  type: 'password',
  autocomplete: 'new-password',
  required: true,
  hint: NEW_PASSWORD_HINT,
} as const

function Add({ hasTotp }: Own) {
  return (
    <Opener text="Add an operator" icon={UserRoundPlus}>
      {(closing) => (
        <ActionDialog
          {...closing}
          title="Add an operator"
          verb="Add"
          fields={['username', 'password', 'totpCode']}
          work={async (text) => {
            const request = { username: text('username').trim(), password: text('password') }
            const { username } = await call('POST /v1/operators', { ...request, ...codeIn(text) })
            return `${isolated(username)} is an operator.`
          }}
        >
          {({ error }) => (
            <>
              <p>An operator can do all that you can, also refund purchases and remove you.</p>
              <Field
                label="Username"
                name="username"
                autocomplete="username"
                autocapitalize="none"
                dir="auto"
                required
                problem={fieldProblem(error, 'username')}
              />
              <Field
                {...newPassword}
                label="First password"
                name="password"
                problem={fieldProblem(error, 'password')}
              />
              {hasTotp && <CodeField error={error} />}
            </>
          )}
        </ActionDialog>
      )}
    </Opener>
  )
}

function Remove({ username }: { readonly username: string }) {
  const name = isolated(username)
  return (
    <Opener text="Remove" label={`Remove ${name}`} icon={Trash2} look="quiet">
      {(closing) => (
        <ActionDialog
          {...closing}
          title={`Remove ${name}?`}
          verb="Remove"
          look="danger"
          work={async () => {
            await call('DELETE /v1/operators/{username}', username)
            return `${name} is no longer an operator.`
          }}
        >
          <p>This operator is logged out at once. The activity log keeps what they have done.</p>
        </ActionDialog>
      )}
    </Opener>
  )
}

function ChangePassword({ hasTotp }: Own) {
  return (
    <Opener text="Change your password" icon={KeyRound}>
      {(closing) => (
        <ActionDialog
          {...closing}
          title="Change your password"
          verb="Save password"
          fields={['currentPassword', 'newPassword', 'totpCode']}
          work={async (text) => {
            const request = { currentPassword: text('current'), newPassword: text('new') }
            await call('POST /v1/me/password', { ...request, ...codeIn(text) })
            return 'Your password is changed.'
          }}
        >
          {({ error }) => (
            <>
              <p>This logs you out everywhere else.</p>
              <HiddenUsername value={operator.value} />
              <Field
                label="Current password"
                name="current"
                type="password"
                autocomplete="current-password"
                required
                problem={fieldProblem(error, 'currentPassword')}
              />
              <Field
                {...newPassword}
                label="New password"
                name="new"
                problem={fieldProblem(error, 'newPassword')}
              />
              {hasTotp && <CodeField error={error} />}
            </>
          )}
        </ActionDialog>
      )}
    </Opener>
  )
}
