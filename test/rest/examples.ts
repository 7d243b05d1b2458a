/** Makes a call of any operation from the examples in its OpenAPI document. */
import type { LinkKind } from '../../common/office/mail.ts'
import { shopConfig } from '../../roles/config.ts'
import { codeFor } from '../../roles/server/accounts/codes.ts'
import { linkToken } from '../../roles/server/accounts/link-tokens.ts'
import { testConfig } from '../../roles/testing/role.ts'
import { TOKEN } from '../../roles/testing/serve.ts'
import type { ApiDocument, JsonSchema, PlacedOperation } from './document.ts'

export type ExampleCall = {
  readonly method: string
  /** With its query. */
  readonly path: string
  readonly body: unknown
  readonly token: string | undefined
}

/** Of the links in example calls. */
export const STAMP = 'stamp'

const linkKinds: Readonly<Record<string, LinkKind>> = {
  confirmEmail: 'confirm',
  resetPassword: 'reset',
}

/** The address of every account in example calls. */
export const EMAIL = 'ada@example.com'

const emailCode = codeFor(
  { email: EMAIL, id: 'a', expiresAtMs: 1 },
  testConfig(shopConfig).clusterSecret,
)

const bodiesWithCodes: Readonly<Record<string, object>> = {
  logInWithCode: { email: EMAIL, ...emailCode },
  confirmOwnEmail: { emailCode },
}

/** The same call with other digits. Undefined: it has no code. */
export function withWrongCode(call: ExampleCall): ExampleCall | undefined {
  const body = JSON.stringify(call.body ?? {})
  if (!body.includes(emailCode.ticket)) return undefined
  return { ...call, body: JSON.parse(body.replace(`"${emailCode.code}"`, '"000000"')) }
}

/** No document can have an example of it, because it depends on the cluster's secret. */
function tokenOfLink(kind: LinkKind, { info }: ApiDocument): string {
  const role = info.title.includes('seller') ? 'SELLER' : 'BUYER'
  const link = { role, accountId: 7, stamp: STAMP, expiresAtMs: Number.MAX_SAFE_INTEGER } as const
  return linkToken(kind, link, testConfig(shopConfig).clusterSecret)
}

/** It has the required parameters, all fields of the body, and a well-formed token. */
export function exampleCall(placed: PlacedOperation, document: ApiDocument): ExampleCall {
  const { components } = document
  const { parameters = [], requestBody } = placed.operation
  let { path } = placed
  const query = new URLSearchParams()
  for (const { name, in: place, schema } of parameters.filter(({ required }) => required)) {
    const value = String(exampleOf(schema, components.schemas))
    if (place === 'path') path = path.replace(`{${name}}`, value)
    if (place === 'query') query.set(name, value)
  }
  const schema = requestBody?.content['application/json'].schema
  const body = schema && exampleOf(schema, components.schemas)
  const kind = linkKinds[placed.id]
  const withSecrets = kind ? { ...(body as object), token: tokenOfLink(kind, document) } : body
  return {
    method: placed.method,
    path: query.size === 0 ? path : `${path}?${query}`,
    body: bodiesWithCodes[placed.id] ?? withSecrets,
    token: TOKEN,
  }
}

/** A value that matches the schema, made from the examples of its fields. */
function exampleOf(schema: JsonSchema, schemas: ApiDocument['components']['schemas']): unknown {
  const { $ref, allOf, examples, properties, items, enum: values } = schema
  if (examples !== undefined) return examples[0]
  if (values !== undefined) return values[0]
  if (schema.default !== undefined) return schema.default
  if ($ref !== undefined) return exampleOf(schemas[$ref.split('/').at(-1) ?? ''] ?? {}, schemas)
  if (allOf !== undefined) {
    return Object.assign({}, ...allOf.map((part) => exampleOf(part, schemas)))
  }
  if (properties !== undefined) {
    const fields = Object.entries(properties)
    return Object.fromEntries(fields.map(([name, field]) => [name, exampleOf(field, schemas)]))
  }
  if (items !== undefined) return [exampleOf(items, schemas)]
  if (schema.type === 'integer') return schema.minimum ?? 1
  return schema.type === 'boolean' ? false : '…'
}
