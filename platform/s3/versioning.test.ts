/** The answers follow S3's reference. test/system/faults/bucket.ts asks a real S3 server. */
import { createServer } from 'node:http'
import { expect, it, onTestFinished } from 'vitest'
import { listenLocally } from '../testing/listen.ts'
import { s3Clients } from './s3-client.ts'
import { askVersioning } from './versioning.ts'

type Answer = readonly [status: number, body: string]

const namespace = 'xmlns="http://s3.amazonaws.com/doc/2006-03-01/"'
const refusal = (status: number, code: string): Answer => [
  status,
  `<Error><Code>${code}</Code></Error>`,
]
const denied = refusal(403, 'AccessDenied')
const noRules = refusal(404, 'NoSuchLifecycleConfiguration')
const versioning = (status: string): Answer => [
  200,
  `<VersioningConfiguration ${namespace}><Status>${status}</Status></VersioningConfiguration>`,
]

async function ask(answers: Record<'versioning' | 'lifecycle', Answer>) {
  const server = createServer(({ url = '' }, response) => {
    const [status, body] = url.includes('?lifecycle') ? answers.lifecycle : answers.versioning
    response.writeHead(status).end(body)
  })
  const url = `http://127.0.0.1:${await listenLocally(server)}/pictures`
  onTestFinished(() => void server.close().closeAllConnections())
  const config = { url, region: 'here', accessKey: 'me', secretKey: 'made-up' }
  return await askVersioning(s3Clients(config)(AbortSignal.timeout(60_000)), 'products/')
}

it.each([
  ['that never had versioning', [200, `<VersioningConfiguration ${namespace}/>`], denied, false],
  ['with versioning', versioning('Enabled'), noRules, true],
  ['with suspended versioning', versioning('Suspended'), noRules, true],
  ['that hides its versioning', denied, noRules, undefined],
  ['that hides its rules', versioning('Enabled'), denied, undefined],
  ['that does not exist', refusal(404, 'NoSuchBucket'), noRules, undefined],
] as const)('a bucket %s', async (_name, versioning, lifecycle, keeps) => {
  expect(await ask({ versioning, lifecycle })).toBe(keeps)
})

const on = '<Status>Enabled</Status>'
const expiry = (more = ''): string =>
  `<NoncurrentVersionExpiration><NoncurrentDays>7</NoncurrentDays>${more}</NoncurrentVersionExpiration>`

it.each([
  ['for all keys', `<Filter/>${on}${expiry()}`, false],
  ['for these keys', `<Filter><Prefix>prod</Prefix></Filter>${on}${expiry()}`, false],
  ['for other keys', `<Filter><Prefix>logs/</Prefix></Filter>${on}${expiry()}`, true],
  ['for a tag', `<Filter><Tag><Key>a</Key><Value>b</Value></Tag></Filter>${on}${expiry()}`, true],
  ['that is disabled', `<Status>Disabled</Status>${expiry()}`, true],
  ['for current versions', `${on}<Expiration><Days>7</Days></Expiration>`, true],
  ['that spares one', on + expiry('<NewerNoncurrentVersions>1</NewerNoncurrentVersions>'), true],
])('a rule %s', async (_name, rule, keeps) => {
  const other = `<Rule><Prefix>tmp/</Prefix>${on}${expiry()}</Rule>`
  const rules = `<LifecycleConfiguration>${other}<Rule>\n${rule}\n</Rule></LifecycleConfiguration>`
  expect(await ask({ versioning: versioning('Enabled'), lifecycle: [200, rules] })).toBe(keeps)
})
