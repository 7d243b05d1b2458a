/** Declares the office's operations. All but the login are declared through `Routes`. */
import type { Request } from 'express'
import type { ZodType } from 'zod'
import { type RequestDeadline, unlessTooOld } from '../../common/deadline.ts'
import { usernameKey } from '../../common/unicode.ts'
import type { Api, Operation, OperationSchemas } from '../../platform/http/api.ts'
import { idempotencyOf } from '../../platform/http/idempotency.ts'
import type { RouteInput } from '../../platform/http/route.ts'
import type { Office, OfficeCall } from '../work/office.ts'
import { operatorSessionOf } from './gate.ts'

type Declared<Schemas extends OperationSchemas> = Schemas &
  Pick<Operation<OperationSchemas>, 'method' | 'id' | 'summary' | 'description' | 'problems'> & {
    /** The gate guards these paths. */
    readonly path: `/v1/${string}`
    /** The body of its answer. Without one, the status is 204. */
    readonly answer?: ZodType
    /** Instead of `answer`: the work itself sends a file of this media type. */
    readonly fileType?: string
  }

export type Routes = <const Schemas extends OperationSchemas>(
  operation: Declared<Schemas>,
  work: (call: OfficeCall, input: RouteInput<Schemas>) => Promise<unknown>,
) => void

/** Returns the `Routes` of a tag. Each of their writes takes an Idempotency-Key. */
export function routesOf(api: Api, office: Office): (tag: string) => Routes {
  return (tag) =>
    <const Schemas extends OperationSchemas>(
      declared: Declared<Schemas>,
      work: (call: OfficeCall, input: RouteInput<Schemas>) => Promise<unknown>,
    ) => {
      const { method, problems = [] } = declared
      const idempotent = method !== 'get'
      const operation: Operation<Schemas> = {
        ...declared,
        tag,
        session: true,
        idempotent,
        problems: idempotent ? [...problems, 'IDEMPOTENCY_MISMATCH'] : problems,
        replies: repliesOf(declared),
      }
      api.operation<Schemas>(operation, async (input) => ({
        body: await work(callOf(office, input.request, input.deadline), input),
      }))
    }
}

function repliesOf({
  method,
  answer: schema,
  fileType: otherType,
}: Declared<object>): Operation<OperationSchemas>['replies'] {
  if (otherType) return { 200: { description: 'A file in UTF-8', otherType } }
  const description = method === 'get' ? 'As it is now' : 'It is done'
  return schema ? { 200: { description, schema } } : { 204: { description } }
}

function callOf(office: Office, request: Request, deadline: RequestDeadline): OfficeCall {
  const { username } = operatorSessionOf(request).operator
  const secret = office.config.clusterSecret
  const scope = { role: 'OPERATOR', accountScope: usernameKey(username), secret }
  const options = { deadline: unlessTooOld(deadline) }
  return {
    office,
    operator: username,
    idempotency: idempotencyOf(request, scope),
    withDeadline: () => options,
  }
}
