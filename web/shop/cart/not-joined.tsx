/** Tells a buyer which items from before the login are not in the cart, and why. */
import { Button, Notice } from '../../kit/components.tsx'
import { isolated, listed } from '../../kit/words.ts'
import { dismissNotes, notJoined } from '../buyer.ts'

export function NotJoined() {
  const { notes = [], waiting = [] } = notJoined.value ?? {}
  return (
    <>
      {notes.length > 0 && (
        <Notice tone="warning" action={<Button onClick={dismissNotes}>OK</Button>}>
          <strong>Not everything could be added to your cart.</strong>
          {[...new Set(notes)].map((note) => (
            <p key={note}>{note}</p>
          ))}
        </Notice>
      )}
      {waiting.length > 0 && (
        <Notice tone="plain">
          {listed(waiting.map(({ name }) => isolated(name)))} will be added to your cart as soon as
          that is possible.
        </Notice>
      )}
    </>
  )
}
