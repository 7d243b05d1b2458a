import { expect, it } from 'vitest'
import { describeHost, readUrl } from './parameters.ts'

type Variables = Readonly<Record<string, string>>
const read = (url: string, variables: Variables = {}) => readUrl(url, (name) => variables[name])
const withQuery = (query: string, variables?: Variables) =>
  read(`postgres://agora@db1/shop?${query}`, variables)

it.each([
  ['postgresql://', 'localhost'],
  ['postgres://agora@/shop?host=/run/postgresql', '/run/postgresql'],
  ['postgres://%2Frun%2Fpostgresql:5433/shop', '/run/postgresql:5433'],
  ['postgres://[2001:db8::1]/shop', '[2001:db8::1]'],
  ['postgres://db1,db2:5433/shop', 'db1 db2:5433'],
  ['postgres://db1,db2/shop?port=6000', 'db1:6000 db2:6000'],
  ['postgres:///shop?host=db1,db2&port=1,2', 'db1:1 db2:2'],
  ['postgres://other:7/shop?host=db1', 'db1:7'],
  ['postgres:///shop?hostaddr=10.0.0.1', '10.0.0.1'],
])('%s names %s', (url, hosts) => {
  expect(read(url).hosts.map(describeHost).join(' ')).toBe(hosts)
})

it('takes from the environment what the URL lacks', () => {
  const variables = { PGHOST: 'db9', PGPORT: '9', PGUSER: 'other', PGDATABASE: 'else' }
  expect(read('postgres://', variables)).toMatchObject({
    hosts: [{ name: 'db9', port: 9 }],
    database: 'else',
    values: { user: 'other' },
  })
  expect(read('postgres://db1:1?user=me@corp&password=a%26b&dbname=shop', variables)).toMatchObject(
    {
      hosts: [{ name: 'db1', port: 1 }],
      database: 'shop',
      values: { user: 'me@corp', password: 'a&b' },
    },
  )
})

it.each<[string, string, Variables?]>([
  ['', 'off'],
  ['sslmode=disable', 'off', { PGSSLMODE: 'require' }],
  ['ssl=0', 'off'],
  ['', 'off', { PGSSLMODE: 'allow' }],
  ['sslmode=allow', 'full'],
  ['sslmode=prefer', 'full'],
  ['sslmode=require', 'full'],
  ['sslmode=verify-ca&sslrootcert=ca.pem', 'full'],
  ['ssl=true', 'full'],
  ['requiressl=1&ssl=0', 'full'],
  ['ssl_min_protocol_version=TLSv1.3', 'full'],
  ['channel_binding=require', 'full'],
  ['sslnegotiation=direct', 'full'],
  ['sslrootcert=system', 'full'],
  ['sslrootcert=ca.pem', 'full', { PGSSLMODE: 'no-verify' }],
  ['uselibpqcompat=true', 'full', { PGSSLMODE: 'require' }],
  ['', 'full', { PGSSLROOTCERT: 'ca.pem' }],
  ['uselibpqcompat=true&sslmode=require&sslrootcert=ca.pem', 'authority'],
  ['uselibpqcompat=true&sslmode=require', 'none'],
  ['sslmode=no-verify', 'none'],
  ['ssl=no-verify', 'none'],
])('"%s" has the encryption %s', (query, encryption, variables) => {
  expect(withQuery(query, variables).encryption).toBe(encryption)
})

it.each<[string, string, Variables?]>([
  ['sslmode=required', 'sslmode to be disable or'],
  ['sslMode=require', 'no sslMode'],
  ['ssl-mode=REQUIRED', 'no ssl-mode'],
  ['channelBinding=require', 'no channelBinding'],
  ['sslkeylogfile=keys', 'no sslkeylogfile'],
  ['sslcrldir=lists', 'one file with sslcrl'],
  ['sslcertmode=require', 'sslcertmode'],
  ['sslsni=0', 'sslsni'],
  ['gssencmode=require', 'gssencmode'],
  ['', 'PGGSSENCMODE', { PGGSSENCMODE: 'require' }],
  ['requirepeer=postgres', 'no requirepeer'],
  ['service=shop', 'no service'],
  ['', 'no PGSERVICE', { PGSERVICE: 'shop' }],
  ['passfile=passwords', 'PGPASSFILE'],
  ['replication=database', 'replication'],
  ['target_session_attrs=standby', 'always uses the primary'],
  ['require_auth=md5,!password', 'require_auth'],
  ['connect_timeout=10s', 'connect_timeout'],
  ['sslmode=disable&channel_binding=require', 'with channel_binding=require'],
  ['sslmode=no-verify&sslrootcert=system', 'with sslrootcert=system'],
  ['uselibpqcompat=true&sslmode=verify-ca', 'sslrootcert=FILE'],
  ['dbname=other', 'one database'],
  ['port=1,2', 'one port'],
  ['port=65536', 'a port from'],
  ['hostaddr=db2', 'hostaddr'],
])('"%s" is refused with "%s"', (query, message, variables) => {
  expect(() => withQuery(query, variables)).toThrow(message)
})

it.each([
  'postgresql://me:pw@ep-a-1.eu.aws.neon.tech/neondb?sslmode=require&channel_binding=require',
  'postgresql://me:pw@ep-a-1.eu.aws.neon.tech/neondb?sslmode=require&options=endpoint%3Dep-a-1',
  'postgres://postgres.abc:pw@aws-0-eu.pooler.supabase.com:5432/postgres?sslmode=require',
  'postgresql://me:pw@a.b.eu.rds.amazonaws.com:5432/shop?sslmode=verify-full&sslrootcert=rds.pem',
  'postgres://me@server:pw@server.postgres.database.azure.com/postgres?sslmode=require',
  'postgresql://doadmin:pw@a.db.ondigitalocean.com:25060/defaultdb?sslmode=require',
  'postgres://db1/shop?ssl=true&gssencmode=disable&target_session_attrs=read-write',
])('follows all of %s', (url) => {
  expect(read(url)).toMatchObject({ encryption: 'full', unused: [] })
})

it('lists an authority that is not asked as unused', () => {
  expect(withQuery('sslmode=no-verify&sslrootcert=ca.pem').unused).toEqual(['sslrootcert'])
})

it('lists the parameters of other programs as unused', () => {
  const { unused } = withQuery('schema=public&supa=base-pooler.x&statement_timeout=5')
  expect(unused).toEqual(['schema', 'supa', 'statement_timeout'])
})
