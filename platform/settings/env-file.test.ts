import { writeFileSync } from 'node:fs'
import { dirname, join } from 'node:path'
import { describe, expect, it } from 'vitest'
import { temporaryFolder } from '../testing/temporary-folder.ts'
import { addSettings, describeProblem, settingsProblems } from './env-file.ts'
import { isPermanent } from './problems.ts'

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
    stopsNewMarketplace: problems.some(isPermanent),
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
  ['CURRENCY: EUR', 'no assignment, and is ignored; write CURRENCY=value'],
  ['set CURRENCY=EUR', 'write CURRENCY=value'],
  ['$env:CURRENCY="EUR"', 'write CURRENCY=value'],
  ['\u200bCURRENCY=EUR', 'write CURRENCY=value'],
  ['CURRENCY=EUR\nCURRENCY=USD', 'CURRENCY gets another value in line 2'],
  ['CATEGORY_NAMES=1=Toys CURRENCY=EUR', 'CURRENCY is not set here'],
  ['NODE_ENV="a\nCURRENCY=EUR\nb"', 'CURRENCY is not set here'],
])('%j would give a new marketplace a wrong setting for good', (content, message) => {
  const { said, stopsNewMarketplace } = read(content)
  expect(said).toEqual([expect.stringMatching(/^\.env, line 1: /)])
  expect(said[0]).toContain(message)
  expect(stopsNewMarketplace).toBe(true)
})

it.each([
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
])('%j is a warning, which repeats no value', (content, message) => {
  const { said, stopsNewMarketplace } = read(content)
  expect(said).toEqual([expect.stringMatching(/^\.env, line 1: /)])
  expect(said[0]).toContain(message)
  expect(said[0]).not.toContain('hunter2')
  expect(stopsNewMarketplace).toBe(false)
})

it('keeps the value that a release has read, because data may depend on it', () => {
  const { environment } = read('CLUSTER_SECRET=abc#def\nPAYMENT_API_KEY="abc\nFEED_KEYS=$abc')
  expect(Object.values(environment)).toEqual(['abc', '"abc', '$abc'])
})

it('reads the line after one that is no assignment', () => {
  expect(read('SESSIONS_MAX: 3\nCURRENCY=EUR').environment).toEqual({ CURRENCY: 'EUR' })
})

it('mentions the variables of other programs, and not a secret that looks like one', () => {
  const others = 'REDIS_URL=a#b\nhunter2Hunter2=\ncurrency=x\nCURRENCY=EUR\nCONCURRENCY="4\n"'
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
    stopsNewMarketplace: true,
  })
})

it('names only the first lines of a file of another kind', () => {
  expect(read('no setting\n'.repeat(10_000)).said).toHaveLength(50)
})
