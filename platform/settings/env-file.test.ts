import { writeFileSync } from 'node:fs'
import { dirname, join } from 'node:path'
import { describe, expect, it } from 'vitest'
import { temporaryFolder } from '../testing/temporary-folder.ts'
import { addSettings, describeProblem, mistakesIn, settingsProblems } from './env-file.ts'

function read(content: string | Buffer, given: Record<string, string> = {}) {
  const file = join(temporaryFolder(), '.env')
  writeFileSync(file, content)
  const environment = { ...given }
  addSettings(environment, file)
  const problems = settingsProblems(environment, file)
  return {
    file,
    environment,
    kinds: problems.map(({ kind }) => kind),
    said: problems.map((one) => describeProblem(one).replace(file, '.env')),
    stopsStart: mistakesIn(file).length > 0,
  }
}

describe('is read without a word', () => {
  const plain = 'CURRENCY=EUR\nITEMS_MAX=5\n'

  it.each<[string, string | Buffer]>([
    ['with a byte order mark', `\ufeff${plain}`],
    ['with CRLF', plain.replaceAll('\n', '\r\n')],
    ['in UTF-16', Buffer.from(`\ufeff${plain}`, 'utf16le')],
    ['with export', 'export CURRENCY=EUR\nexport \tITEMS_MAX=5'],
    ['with spaces and tabs', ' CURRENCY = EUR \n   \n\tITEMS_MAX=\t5\u00a0'],
    ['with quotes', 'CURRENCY="EUR"\nITEMS_MAX=\'5\''],
    ['with comments', '# a\n  #CURRENCY=USD\nCURRENCY=EUR # b\nITEMS_MAX=`5`#c'],
    ['with a comment in Latin-1', Buffer.from(`# W\u00e4hrung\n${plain}`, 'latin1')],
    ['with a line twice', `${plain}CURRENCY=EUR`],
  ])('%s', (_, content) => {
    expect(read(content)).toMatchObject({ said: [] })
    expect(read(content).environment).toEqual({ CURRENCY: 'EUR', ITEMS_MAX: '5' })
  })

  it.each([
    ['TLS_CA= \nCURRENCY=EUR', { TLS_CA: '', CURRENCY: 'EUR' }],
    ['CATEGORY_NAMES="1=C# Books"', { CATEGORY_NAMES: '1=C# Books' }],
    ["CLUSTER_SECRET='a$b\\n'", { CLUSTER_SECRET: 'a$b\\n' }],
    ['CONSORTIUM="a,\nb\\n"\nPRODUCT_DBS_8=c', { CONSORTIUM: 'a,\nb\n', PRODUCT_DBS_8: 'c' }],
    ["SHOP_NAME=`Ann's $hop`", { SHOP_NAME: "Ann's $hop" }],
    ['PORTAL_KEYS=a\nNODE_OPTIONS=b', { PORTAL_KEYS: 'a', NODE_OPTIONS: 'b' }],
    ['OTEL_BLRP_SCHEDULE_DELAY=1', { OTEL_BLRP_SCHEDULE_DELAY: '1' }],
  ])('%j', (content, values) => {
    const { environment, said } = read(content)
    expect({ environment, said }).toEqual({ environment: values, said: [] })
  })

  it('with a path, which begins at the file', () => {
    const { file, environment, said } = read('OTEL_EXPORTER_OTLP_CERTIFICATE=ca.pem')
    expect([Object.values(environment), said]).toEqual([[join(dirname(file), 'ca.pem')], []])
  })
})

it.each([
  ['CURENCY=EUR', 'Agora does not read CURENCY; if you mean CURRENCY'],
  ['currency=EUR', 'if you mean CURRENCY'],
  ['AGORA_CURRENCY=EUR', 'if you mean CURRENCY'],
  ['\u0421URRENCY=EUR', 'if you mean CURRENCY'],
  ['CURRENCY_DECIMAL=0', 'if you mean CURRENCY_DECIMALS'],
  ['CUSTOMER_ENGINE=postgres', 'if you mean CUSTOMERS_ENGINE'],
  ['CURRENCY: EUR', 'no assignment; write CURRENCY=value'],
  ['set CURRENCY=EUR', 'write CURRENCY=value'],
  ['$env:CURRENCY="EUR"', 'write CURRENCY=value'],
  ['\u200bCURRENCY=EUR', 'write CURRENCY=value'],
  ['CURRENCY=EUR\nCURRENCY=USD', 'CURRENCY gets another value in line 2'],
  ['CATEGORY_NAMES=1=Toys CURRENCY=EUR', 'CURRENCY is not set here'],
  ['NODE_ENV="a\nCURRENCY=EUR\nb"', 'CURRENCY is not set here'],
  ['COMMISSION_PERCENT 12', 'write COMMISSION_PERCENT=value'],
  ['COMMISSION_PERCENTAGE=12', 'if you mean COMMISSION_PERCENT'],
  ['COMMISSION=12', 'if you mean COMMISSION_PERCENT'],
  ['commission_percent=12\nCOMMISSION_PERCENT=0', 'if you mean COMMISSION_PERCENT'],
  ['DATA_DIRECTORY=/srv', 'if you mean DATA_DIR'],
  ['items_max=5', 'if you mean ITEMS_MAX'],
  ['MAX_ITEMS=5', 'if you mean ITEMS_MAX'],
  ['PRODUCT_DBS2=a', 'if you mean PRODUCT_DBS'],
  ['CLUSTER_SECERT=hunter2', 'if you mean CLUSTER_SECRET'],
  ['CLUSTER_SECRET hunter2', 'write CLUSTER_SECRET=value'],
  ['postgres://me:hunter2@db/agora?sslmode=require', 'write NAME=value'],
  ['// CURRENCY=EUR', 'begin a comment with #'],
  ['CATEGORY_NAMES=1=C# Books,2=Toys', 'the value of CATEGORY_NAMES ends at #'],
  ['CLUSTER_SECRET=a#hunter2', 'ends at #'],
  ['CLUSTER_SECRET="hunter2\nCURRENCY="EUR"', 'has no closing quote'],
  ['CLUSTER_SECRET="a\\"hunter2"', 'ends at its second quote'],
  ['CLUSTER_SECRET=“hunter2”', 'includes its typographic quotes'],
  ['CLUSTER_SECRET=$hunter2', 'variables are not replaced'],
  ['CLUSTER_SECRET="$(cat hunter2)"', 'variables are not replaced'],
])('%j stops a start, and no value is repeated', (content, message) => {
  const { said, stopsStart } = read(content)
  expect(said).toEqual([expect.stringMatching(/^\.env, line 1: /)])
  expect(said[0]).toContain(message)
  expect(said[0]).not.toContain('hunter2')
  expect(stopsStart).toBe(true)
})

it('a value in another encoding stops a start, and the other lines are read', () => {
  expect(read(Buffer.from('CURRENCY=EUR\nSHOP_NAME=Caf\u00e9', 'latin1'))).toMatchObject({
    said: ['.env, line 2: this line is not text in UTF-8 or UTF-16; save the file as UTF-8.'],
    stopsStart: true,
  })
  const { environment } = read(Buffer.from('CURRENCY=EUR\nSHOP_NAME=Caf\u00e9', 'latin1'))
  expect(environment).toEqual({ CURRENCY: 'EUR' })
})

it.each(
  `PORT HOST DEBUG MAIL DOMAIN EMAIL PUBLIC_URL PUBLIC_KEY BASE_URL API_KEY SECRET_KEY JWT_SECRET
  SESSION_SECRET REDIS_URL DB_HOST DB_URL DATABASE_HOST DATABASE_NAME DATABASE_USER POSTGRES_PASSWORD
  AWS_ACCESS_KEY_ID AWS_REGION SENTRY_DSN COMPOSE_PROJECT_NAME HTTPS_PROXY no_proxy LOG_FILE LOG_DIR
  LOG_FORMAT STRIPE_PUBLISHABLE_KEY RESTIC_REPOSITORY CADDY_ADMIN SMTP_HOST SMTP_PORT SMTP_USER MAIL_TO
  BACKUP_TIME CLUSTER_NAME CONCURRENCY CONNECTION_STRING`.split(/\s+/),
)('%s is for another program, and stops nothing', (name) => {
  expect(read(`${name}=1`)).toMatchObject({ stopsStart: false })
})

it('keeps the value that a release has read, because data may depend on it', () => {
  const { environment } = read('CLUSTER_SECRET=abc#def\nPAYMENT_API_KEY="abc\nFEED_KEYS=$abc')
  expect(Object.values(environment)).toEqual(['abc', '"abc', '$abc'])
})

it('reads the line after one that is no assignment', () => {
  expect(read('SESSIONS_MAX: 3\nCURRENCY=EUR').environment).toEqual({ CURRENCY: 'EUR' })
})

it('mentions the variables of other programs, and not a secret that looks like one', () => {
  const others = 'REDIS_URL=a#b\nhunter2Hunter2=\ncurrency=EUR\nCURRENCY=EUR\nCONCURRENCY="4\n"'
  expect(read(others)).toMatchObject({
    kinds: ['note'],
    said: [
      expect.stringContaining(
        'not read REDIS_URL in line 1, line 2, currency in line 3, CONCURRENCY in line 5;',
      ),
    ],
  })
})

it.each(['USD', ''])('says that CURRENCY=%j in the environment overrides a line', (CURRENCY) => {
  expect(read('CURRENCY=EUR\nITEMS_MAX=5', { CURRENCY, ITEMS_MAX: '5' })).toMatchObject({
    environment: { CURRENCY },
    kinds: ['note'],
    said: [expect.stringContaining('line 1: CURRENCY is also set in the environment')],
  })
})

it('finds a misspelt currency in the environment', () => {
  expect(read('', { CURENCY: 'EUR', DATABASE_URI: 'x' })).toMatchObject({
    said: [expect.stringMatching(/^The environment: Agora does not read CURENCY/)],
    kinds: ['mistake'],
  })
})

it('names only the first lines of a file of another kind', () => {
  expect(read('no setting\n'.repeat(10_000)).said).toHaveLength(50)
})
