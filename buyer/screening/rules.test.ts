import { describe, expect, it } from 'vitest'
import { parseRules, RulesError } from './rules.ts'

const usd = { currency: 'USD', currencyDecimals: 2 }

/** The condition is in line 3, as it is given. */
const written = (when: string, name = 'mine'): string =>
  `  - name: ${name}\n    when: ${when}\n    then: decline\n    ifUnknown: skip\n`
const fileWith = (when: string): string => `rules:\n${written(when)}`
const quoted = (when: string): string => fileWith(`'${when}'`)
const list = (length: number, make: (n: number) => string = String): string =>
  `[${Array.from({ length }, (_, n) => make(n + 1)).join(', ')}]`

function refusalOf(text: string, currency = usd): string {
  try {
    parseRules(text, currency)
  } catch (error) {
    expect(error).toBeInstanceOf(RulesError)
    return (error as Error).message
  }
  return 'accepted'
}

describe('YAML', () => {
  it.each([
    '! (account.ageSeconds > 3600)',
    '!(account.ageSeconds > 3600)',
    '!has(address.ip) || true',
    '!! (account.cards > 1)',
    '&& account.cards > 1',
    '&account.cards > 1',
    '* 2 > 1',
    'account.cards > 1 # && purchase.total < 500',
    'account.cards > 1 # but only if && purchase.total < 500',
    'account.tier.contains("a #b")',
    'account.cards > 1 ? true : false',
    '"guest" == account.tier',
    '[1, 2].exists(n, n == account.id)',
    '> 5',
    '|| true',
  ])('asks for quotes around %s', (when) => {
    expect(refusalOf(fileWith(when))).toMatch(/^line 3: .*Put the condition in quotes/)
  })

  it.each([
    [fileWith('\n      ! (account.cards > 1)'), /^line 4: YAML takes the "!" for a tag/],
    [fileWith('>\n      true // new\n      && account.cards > 1'), /^line 3: YAML joins these/],
    [fileWith('true // new\n      && account.cards > 1'), /^line 3: YAML joins these/],
    [fileWith('|\n      true # new\n      && account.cards > 1'), /comment begins with \/\//],
    [fileWith('true\n    when: false'), /^line 4: "when" is there twice/],
    [`${fileWith('true')}rules: []`, /^line 6: "rules" is there twice/],
    [`${fileWith('true')}---\n${fileWith('false')}`, /^line 6: a second document/],
    [fileWith('no'), /^line 3: .*Unknown variable: no/],
    [fileWith('null'), /^line 3: rule 1: when: must be a condition/],
    [fileWith(''), /^line 3: rule 1: when: must be a condition/],
    [fileWith('*other'), /alias/],
    [fileWith('true\n    ifunknown: skip'), /^line 4: rule 1: "ifunknown" .* mean ifUnknown\?/],
    ['null', /rules: must be a list/],
    ['7', /^line 1: /],
    [`rules: ${'['.repeat(100_000)}`, /^line 1: nested over 32 levels/],
  ])('is refused with its line (%#)', (text, message) => {
    expect(refusalOf(text)).toMatch(message)
  })

  it('refuses aliases that multiply', () => {
    const levels = [...'bcdefghi'].map(
      (name, n) => `${name}: &${name} ${list(9, () => `*${'abcdefgh'[n]}`)}`,
    )
    expect(refusalOf(['a: &a [x]', ...levels].join('\n'))).toContain('alias count')
  })

  it.each([
    `'! (account.ageSeconds > 3600)'`,
    'account.ageSeconds <= 3600  # new, and so || unknown',
    '>\n      !(account.ageSeconds > 3600)\n      && true // an hour',
    '|\n      true // an hour\n      && account.ageSeconds <= 3600',
    'true\n      && !(account.ageSeconds > 3600)',
    '&new account.ageSeconds <= 3600',
    '!!str account.ageSeconds <= 3600',
  ])('keeps the meaning of %j', (when) => {
    const rules = parseRules(fileWith(when), usd)
    const fires = (ageSeconds: number) => rules.judge({ account: { ageSeconds } as never })
    expect([fires(10)?.screening.verdict, fires(7_200)]).toEqual(['decline', undefined])
  })
})

describe('a condition that cannot be meant', () => {
  it.each([
    'account.tier == "premum"',
    '"premum" != account.tier',
    'account.tier in ["guest", "Premium"]',
    '!(account.tier in {"premum": 1})',
    '{"premum": 1}[account.tier] > 0',
    'account["tier"].lowerAscii() == "PREMIUM"',
    '["premum"].exists(tier, tier == account.tier)',
    'cel.bind(tier, account.tier, tier == "premum")',
    'account.tier == (account.cards > 1 ? "guest" : "premum")',
  ])('is refused with a suggestion: %s', (when) => {
    expect(refusalOf(quoted(when))).toMatch(/^line 3: rule "mine": .*Did you mean "premium"\?$/)
  })

  it.each([
    ['account.tier == "gold"', 'one of "premium", "standard", "guest"'],
    ['account.tier.startsWith("Prem")', 'is never true'],
    ['account.tier.matches("^vip")', 'is never true'],
    ['address.ip == "2001:DB8::7"', 'Did you mean "2001:db8:0:0::/64"?'],
    ['address.ip == "::ffff:192.0.2.7"', 'Did you mean "192.0.2.7"?'],
    ['address.ip in ["10.0.0.0/8"]', 'For a range: startsWith'],
    ['address.ip.startsWith("192.0.*")', 'is never true'],
    ['address.ip.matches("(")', 'Invalid regular expression'],
    ['item.category in [3, 100]', 'item.category is never 100. It is a whole number, from 0 to 99'],
    ['item.category != -1', 'never -1'],
    ['20 < account.cards', 'account.cards is never > 20'],
    ['account.purchases == 0', 'this purchase counts, too'],
    ['0 in account.cardTotals', 'never 0'],
    ['has(account.teir)', 'Did you mean account.tier?'],
    ['address.country == "DE"', 'there is no fact address.country. It has ip, '],
    ['100.00 < purchase.total', 'Write 10000 for 100.00, or amount("100.00")'],
    ['account.cardTotals.exists(total, total < 5.00)', 'Write 500 for 5.00'],
    ['purchase.total / purchase.units > 9.99', 'Write 999 for 9.99'],
    ['purchase.total > amount("1,000")', 'an amount in USD looks like "12.50"'],
    ['account.declines / account.purchases > 0.5', 'drops the rest'],
    ['account.ageSeconds < duration("7d").getSeconds()', 'duration("7d") always fails'],
    ['timestamp(account.ageSeconds).getHours("Europe/Talinn") < 6', 'always fails'],
    ['item.category == 1 && item.category == 2', 'Did you mean item.category in [1, 2]?'],
    ['item.category != 1 || item.category != 2', 'Did you mean !(item.category in [1, 2])?'],
  ])('is refused: %s', (when, advice) => {
    expect(refusalOf(quoted(when))).toContain(advice)
  })
})

describe('the cost of a condition', () => {
  const nested = (macro: string, levels: number, of = list(100)): string =>
    `${`${of}.${macro}(n, `.repeat(levels)}account.id == 7${')'.repeat(levels)}`
  const doubled = (start: string, twice: string): string =>
    `cel.bind(a, ${start}, ${`cel.bind(a, ${twice}, `.repeat(40)}a == a${')'.repeat(41)}`

  it.each([
    ['five loops over lists of 100', nested('exists', 5)],
    ['three of them', nested('all', 3)],
    ['counting loops', nested('exists_one', 3)],
    ['loops over a fact', nested('exists', 5, 'account.cardTotals')],
    ['loops over a variable', `cel.bind(all, ${list(100)}, ${nested('exists', 3, 'all')})`],
    ['loops over letters', nested('exists', 3, `"${'x'.repeat(100)}".split("")`)],
    ['loops over JSON', nested('exists', 3, `bytes("${list(100)}").json()`)],
    [
      'loops over JSON beside a short list',
      nested('exists', 3, `(true ? bytes("[[[${list(100)}]]]").json()[0][0] : dyn([[1]]))[0]`),
    ],
    ['lists of lists', `${list(200)}.map(a, ${list(200)}.map(b, ${list(200)})).size() > 0`],
    ['searches in a filter', `${list(1_000)}.filter(n, n in ${list(1_000)}).size() > 0`],
    ['a text that doubles', doubled('address.ip', 'a + a')],
    ['a list that doubles', doubled('[1]', 'a + a')],
    ['a tree that doubles', doubled('[1]', '[a, a]')],
    ['a text that is joined', doubled('"ab"', 'a.split("").join(a)')],
    ['a text that is encoded', doubled('"a"', 'bytes(a).hex()')],
    ['time zones', `${list(999)}.all(n, timestamp(n).getHours("UTC") < 24)`],
    ['a pattern that backtracks', 'address.ip.matches("^(.*)*x$")'],
    ['alternatives that overlap', 'address.ip.matches("^(.|.|.)+x")'],
    ['many stars', `address.ip.matches("${'.*'.repeat(12)}x")`],
    ['a lookahead that backtracks', 'address.ip.matches("(?=(.+)+x)")'],
    ['a million empty repetitions', 'address.ip.matches("(.?){1000000}x")'],
  ])('is too high with %s', (_, when) => {
    expect(refusalOf(quoted(when))).toMatch(/^line 3: rule "mine": it could take more than 1000000/)
  })

  it.each([
    ['address.ip.matches("(.*" + ")*x")', 'must be written out'],
    [`"${'a'.repeat(99)}".matches("(a+)+b")`, 'at most 64 characters'],
    [`true${' && true'.repeat(20_000)}`, 'nested deeper than 1000 levels'],
  ])('cannot be computed (%#)', (when, message) => {
    expect(refusalOf(quoted(when))).toContain(message)
  })

  it('counts for all rules together', () => {
    const rules = Array.from({ length: 100 }, (_, n) =>
      written(nested('all', 2, 'account.cardTotals'), `r${n}`),
    )
    expect(refusalOf(`rules:\n${rules.slice(0, 10).join('')}`)).toBe('accepted')
    expect(refusalOf(`rules:\n${rules.join('')}`)).toContain('with the rules before it, it could')
  })
})

describe('sensible rules are accepted', () => {
  it.each([
    'account.tier != "premium" && account.tier != "standard" && address.ip != ""',
    'account.tier.upperAscii() == "GUEST" || account.tier.startsWith("prem")',
    `address.ip in ${list(1_000, (n) => `"10.0.${n >> 8}.${n & 255}"`)}`,
    `${list(1_000, (n) => `"10.${n >> 8}.${n & 255}."`)}.exists(net, address.ip.startsWith(net))`,
    'address.ip == "2001:db8:0:1::/64" || address.ip.endsWith("::/64")',
    String.raw`address.ip.matches(r"^(\d{1,3}\.){3}\d{1,3}$") || address.ip.matches(r"^(\d+\.)+\d+$")`,
    String.raw`address.ip.matches(r"\d+\.\d+\.\d+\.\d+") && address.ip.matches(r"^172\.(1[6-9]|2\d|3[01])\..*")`,
    '["^10[.]", "^192[.]168[.]"].exists(pattern, address.ip.matches(pattern))',
    'address.ip.split(".")[0] == "10" && string(account.id).endsWith("7")',
    'account.cardTotals.exists(a, address.cardTotals.filter(b, b == a).size() > 3)',
    `account.cardTotals.exists(total, ${list(100)}.exists(n, total == n * 100))`,
    'double(account.declines) / double(account.purchases) > 0.5 || double(purchase.total) > 1.5',
    'purchase.total / purchase.highestPrice >= 2 && purchase.total > 1e6',
    'account.ageSeconds < duration("1h30m").getSeconds() && account.cards >= 20',
    'timestamp(account.ageSeconds).getHours("Europe/Tallinn") < 6',
    'has(address.ip) && item.category in [0, 99] && purchase.total > 0',
    'purchase.total < 0',
  ])('%#', (when) => {
    expect(refusalOf(quoted(when))).toBe('accepted')
  })

  it('a thousand plain ones', () => {
    const rules = Array.from({ length: 1_000 }, (_, n) =>
      written(`account.id == ${n + 1} && account.cards > 2`, `r${n}`),
    )
    expect(refusalOf(`rules:\n${rules.join('')}`)).toBe('accepted')
  })
})

it.each([
  ['USD', 2, 'amount("19.99") == 1999 && dollars(10) == 1000 && dollars(0.5) == 50'],
  ['JPY', 0, 'amount("500") == 500 && dollars(10) == 1000'],
  ['KWD', 3, 'amount("1.5") == 1500 && dollars(10) == 3000'],
  ['HUF', 2, 'amount("2700") == 270000 && dollars(10) == 300000'],
  ['HUF', 0, 'amount("2700") == 2700 && dollars(10) == 3000'],
])('amounts in %s with %i decimals', (currency, currencyDecimals, when) => {
  const rules = parseRules(quoted(when), { currency, currencyDecimals })
  expect(rules.judge({})?.screening).toMatchObject({ verdict: 'decline', lackedFacts: false })
})
