/** Declares the office's operations. All but the login need a session, and have one answer. */
import type { ZodType } from 'zod'
import type { Checked, Operation } from '../../../platform/http/operation.ts'

type Declaration = Pick<
  Operation,
  'method' | 'id' | 'summary' | 'description' | 'params' | 'query' | 'body' | 'problems'
> & {
  /** office/server/gate.ts checks the session for all paths below /v1/. */
  readonly path: `/v1/${string}`
  /** The body of its answer. Without one, the status is 204. */
  readonly answer?: ZodType
  /** Instead of `answer`: the handler itself sends a file of this media type. */
  readonly fileType?: string
}

type Described = { readonly description: string }

type RepliesFor<One> = One extends { answer: infer Schema }
  ? { readonly 200: Described & { readonly schema: Schema } }
  : One extends { fileType: string }
    ? { readonly 200: Described & { readonly otherType: string } }
    : { readonly 204: Described }

export type OfficeOperation<One> = One & {
  readonly tag: string
  readonly session: true
  readonly replies: RepliesFor<One>
}

/** Returns the `defineOperation` of a tag. Each of its writes takes an Idempotency-Key. */
export function operationsOf(tag: string) {
  return <const One extends Declaration>(
    declared: Checked<One, Declaration>,
  ): OfficeOperation<One> => {
    const { method, problems = [] } = declared
    const idempotent = method !== 'get'
    return {
      ...declared,
      tag,
      session: true,
      idempotent,
      problems: idempotent ? [...problems, 'IDEMPOTENCY_MISMATCH'] : problems,
      replies: repliesOf(declared) as RepliesFor<One>,
    }
  }
}

function repliesOf({
  method,
  answer: schema,
  fileType: otherType,
}: Declaration): Operation['replies'] {
  if (otherType) return { 200: { description: 'A file in UTF-8', otherType } }
  const description = method === 'get' ? 'As it is now' : 'It is done'
  return schema ? { 200: { description, schema } } : { 204: { description } }
}
