/** For actions that a second request would do a second time, such as a refund. */
import { useState } from 'preact/hooks'
import type { WriteOptions } from '../../../roles/api/account-client.ts'
import { ApiProblem, awaitsUpgrade } from '../../../roles/api/api-problem.ts'
import { newKey } from '../../kit/client-runtime.ts'
import { reloadViews } from '../views.ts'

type Attempt<Request> = { readonly request: Request; readonly idempotencyKey: string }

/** By their subject. They outlast their dialogs. */
const unanswered = new Map<string, Attempt<unknown>>()

export const isUnanswered = (subject: string): boolean => unanswered.has(subject)

/** A session that has ended says nothing about an earlier try. */
const isRefusal = (error: unknown): boolean =>
  (error instanceof ApiProblem && error.status < 500 && error.status !== 401) ||
  awaitsUpgrade(error)

type Once<Request> = {
  /** A request that has had no answer. Until it has one, `send` repeats it, whatever it is given. */
  readonly earlier: Request | undefined
  send<Value>(
    request: Request,
    call: (request: Request, options: WriteOptions) => Promise<Value>,
  ): Promise<Value>
}

/** `subject` names the action and what it is done to: `refund 17`. */
export function useOnce<Request>(subject: string): Once<Request> {
  const find = () => unanswered.get(subject) as Attempt<Request> | undefined
  const [earlier, setEarlier] = useState(find)
  return {
    earlier: earlier?.request,
    async send(request, call) {
      const attempt = earlier ?? find() ?? { request, idempotencyKey: newKey() }
      unanswered.set(subject, attempt)
      try {
        const value = await call(attempt.request, { idempotencyKey: attempt.idempotencyKey })
        unanswered.delete(subject)
        return value
      } catch (error) {
        if (isRefusal(error)) unanswered.delete(subject)
        reloadViews()
        throw error
      } finally {
        setEarlier(find())
      }
    },
  }
}
