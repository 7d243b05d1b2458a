/** The audit log of the customers group in memory, for tests of the office's work. */

type Entry = { action: string; subject: string; note: string }
type Action = Entry & { serial: number; requestId: string; atMs: number; isDone: boolean }
type Written = { readonly context: { readonly requestId: string } }

export function fakeRecord() {
  let actions: Action[] = []
  let last = 0
  return {
    async beginAction({ context: { requestId }, action }: Written & { action: Entry }) {
      const known = actions.find((one) => one.requestId === requestId)
      if (known !== undefined) return known
      last += 1
      actions.unshift({ ...action, atMs: 0, serial: last, requestId, isDone: false })
      return { serial: last }
    },
    async endAction({ serial, isDone }: Action) {
      actions = actions.flatMap((one) => {
        if (one.serial !== serial || one.isDone) return [one]
        return isDone ? [{ ...one, isDone }] : []
      })
    },
    async listActions({
      cursor,
      action,
      subjectStart = '',
    }: {
      cursor: string
      action?: string
      subjectStart?: string
    }) {
      const listed = actions
        .filter(({ serial }) => serial < Number(cursor || Infinity))
        .filter((one) => !action || (one.action === action && one.subject.startsWith(subjectStart)))
      // Without a filter, only an entry's own begin may look, at one place.
      if (!action && !cursor) throw new Error('This reads the whole record')
      return { actions: listed, nextCursor: '' }
    },
    lose: () => actions.splice(0),
    getAccount: async () => ({ account: null }),
  }
}
