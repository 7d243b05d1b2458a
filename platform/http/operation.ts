/**
 * The declaration of a REST operation, and the types that follow from it. A server checks requests
 * by it and documents it (api.ts). Clients import only its type (roles/api/typed-calls.ts).
 *
 * How to add one: "Adding a REST operation" in CONTRIBUTING.md.
 */
import type { ZodObject, ZodType, z } from 'zod'
import type { ErrorCode } from '../../common/errors.ts'

export type Operation = {
  readonly method: 'get' | 'post' | 'patch' | 'put' | 'delete'
  /** As in OpenAPI: `/v1/items/{id}`. */
  readonly path: `/${string}`
  /** Unique: `createItem`. */
  readonly id: string
  /** The documentation groups operations by tag. */
  readonly tag: string
  readonly summary: string
  readonly description?: string
  /** One field for each name in braces in `path`. */
  readonly params?: ZodObject
  readonly query?: ZodObject
  readonly body?: ZodType
  /** For pages that were written for another server: see lenient.ts. */
  readonly lenient?: boolean
  /** By HTTP status. */
  readonly replies: Readonly<Record<number, ApiReply>>
  /** The errors that this operation can return besides those of any request (api-responses.ts). */
  readonly problems?: readonly ErrorCode[]
  /**
   * Whether it needs a session token. `alsoExpired`: even that of an expired session will do.
   * `optional`: it needs none, but one that is sent must be valid. This is only for the
   * documentation. The handler checks the session, so that it can do so while it reads.
   */
  readonly session?: SessionNeed
  /** Documents that it accepts an Idempotency-Key. The handler must use the key. */
  readonly idempotent?: boolean
  /** The other request headers that it uses. */
  readonly headers?: ZodObject
}

export type ApiReply = {
  readonly description: string
  readonly schema?: ZodType
  /** A media type that clients can ask for instead of JSON. Without `schema`: the only one. */
  readonly otherType?: string
  /** Header names with their descriptions. The reply always has these headers. */
  readonly headers?: Readonly<Record<string, string>>
  /** The same for those that it may lack, even if all other replies have them. */
  readonly optionalHeaders?: Readonly<Record<string, string>>
}

export type SessionNeed = boolean | 'alsoExpired' | 'optional'

type NamesIn<Path> = Path extends `${string}{${infer Name}}${infer Rest}`
  ? Name | NamesIn<Rest>
  : never

/** Fails unless `params` has exactly the names in `path`. */
export type PathCheck<Op extends Pick<Operation, 'path'>> = Op extends {
  readonly params: { readonly shape: infer Shape }
}
  ? [keyof Shape, NamesIn<Op['path']>] extends [NamesIn<Op['path']>, keyof Shape]
    ? unknown
    : { readonly params: `must have the names in ${Op['path']}` }
  : Op['path'] extends `${string}{${string}`
    ? { readonly params: ZodObject }
    : unknown

/** Also fails if `Op` has a property that `Known` lacks, such as a misspelt one. */
export type Checked<Op extends Pick<Operation, 'path'>, Known> = Op &
  PathCheck<Op> & { readonly [Name in Exclude<keyof Op, keyof Known>]: 'is not a known property' }

export function defineOperation<const Op extends Operation>(operation: Checked<Op, Operation>): Op {
  return operation
}

/** What the types of an operation's handler and of its calls follow from. */
export type Contract<
  Method = Operation['method'],
  Path = Operation['path'],
  Params = ZodObject | undefined,
  Query = ZodObject | undefined,
  Body = ZodType | undefined,
  Replies = Operation['replies'],
> = {
  readonly method: Method
  readonly path: Path
  readonly params: Params
  readonly query: Query
  readonly body: Body
  readonly replies: Replies
}

/** An operation that depends on the server's settings is declared by a function. */
export type Declared<Op> = Op extends (...settings: never[]) => infer Made ? Made : Op

export type DeepReadonly<Value> = Value extends object
  ? { readonly [Name in keyof Value]: DeepReadonly<Value[Name]> }
  : Value

/** A field that is null counts as left out, so clients have no reason to send one. */
type Sendable<Value> = Value extends object
  ? { readonly [Name in keyof Value]: Sendable<Value[Name]> }
  : Exclude<Value, null>

type Parsed<Schema, Name> = z.output<Schema>[Name & keyof z.output<Schema>]

/** What a client can send as JSON. A field that the schema preprocesses has its parsed type. */
export type JsonFields<Schema> = Sendable<{
  [Name in keyof z.input<Schema>]: unknown extends z.input<Schema>[Name]
    ? Parsed<Schema, Name> | (object extends Pick<z.input<Schema>, Name> ? undefined : never)
    : z.input<Schema>[Name]
}>

/** The same for a query, whose numbers travel as text. */
export type QueryFields<Schema> = Sendable<{
  [Name in keyof z.input<Schema>]:
    | Parsed<Schema, Name>
    | (object extends Pick<z.input<Schema>, Name> ? undefined : never)
}>

/** A number in a path may also be given as its text. */
type PathFields<Fields> = {
  readonly [Name in keyof Fields]: Fields[Name] extends number ? number | string : Fields[Name]
}

export type ParamsOf<Op> =
  Declared<Op> extends { params: infer One extends ZodType } ? PathFields<z.output<One>> : never
export type QueryOf<Op> =
  Declared<Op> extends { query: infer One extends ZodType } ? QueryFields<One> : never
export type BodyOf<Op> =
  Declared<Op> extends { body: infer One extends ZodType } ? JsonFields<One> : never

type AsNumber<Key> = Key extends `${infer Status extends number}` ? Status : Key

/** A reply that is spread in under a condition has an optional key, such as `'202'`. It counts. */
type RepliesOf<Op> =
  Declared<Op> extends { replies: infer Replies }
    ? { [Status in keyof Replies as AsNumber<Status>]-?: NonNullable<Replies[Status]> }
    : never

type BodyIn<Reply> = Reply extends { schema: infer Schema }
  ? z.output<Schema>
  : Reply extends { otherType: string }
    ? unknown
    : undefined

/** The body that a client gets with any status of success. A file is `unknown`. */
export type AnswerOf<Op> = BodyIn<RepliesOf<Op>[keyof RepliesOf<Op>]>

/** A reply with the default status: 200, or 204 without a body. */
export type Reply<Body = undefined> = {
  readonly headers?: Readonly<Record<string, string>>
  /** Whether this is the stored outcome of an earlier request with the same key. */
  readonly replayed?: boolean
} & ([Body] extends [undefined] ? { readonly body?: never } : { readonly body: DeepReadonly<Body> })

type ReplyWith<Status, Body> = Reply<Body> &
  (Status extends ([Body] extends [undefined] ? 204 : 200)
    ? { readonly status?: Status }
    : { readonly status: Status })

/** What a handler returns if it has written the response itself, as it must for a file. */
export const alreadySent = { isSent: true } as const

/** What the handler of an operation may return. */
export type ReplyOf<Op> =
  | typeof alreadySent
  | {
      [Status in keyof RepliesOf<Op>]: unknown extends BodyIn<RepliesOf<Op>[Status]>
        ? never
        : ReplyWith<Status, BodyIn<RepliesOf<Op>[Status]>>
    }[keyof RepliesOf<Op>]
