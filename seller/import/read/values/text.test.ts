import { expect, it } from 'vitest'
import { lines, notes, read } from '../testing.ts'

async function description(text: string): Promise<string | undefined> {
  const { items } = await read(`name,price,description\nBowl,7,"${text.replaceAll('"', '""')}"`)
  return items[0]?.details.description
}

it.each([
  [
    '<h2>Care</h2>\n<p>Wash\n <b>cold</b>.</p><p>Dry&nbsp;flat &amp; iron</p>',
    'Care\n\nWash cold.\n\nDry flat & iron',
  ],
  ['One<br>\nTwo<br/><br />Three', 'One\nTwo\n\nThree'],
  ['Has:<ul><li><p>a lid</p><li>a spout</ul>', 'Has:\n\n- a lid\n\n- a spout'],
  ['<table><tr><td>S</td><td>40</td></tr><tr><td>M</td><td>44</td></tr></table>', 'S 40\nM 44'],
  ['<style>p { color: red }</style><script>alert("<p>")</script><!-- x -->Safe', 'Safe'],
  ['<b>First</b> <i>one</i>\n\nSecond', 'First one\n\nSecond'],
  ['<p>&lt;b&gt; is a tag</p>', '<b> is a tag'],
])('HTML becomes text: %j', async (html, text) => {
  expect(await description(html)).toBe(text)
})

it.each([
  'a < b and c > d',
  'I <3 it',
  'Write <your name> here',
  'R&D, see ?a=1&copy=2',
  'One\n\nTwo, "three"',
])('text stays: %j', async (text) => expect(await description(text)).toBe(text))

it('a long name and long keywords need no change by default', async () => {
  const name = 'Wheel-Turned Porcelain Bowl with Green Glaze 500 ml'
  const file = await read(`name,price,keywords\n${name},7,"dishwasher-safe, gift for a cook"`)
  expect(file.items).toMatchObject([{ name, keywords: ['dishwasher-safe', 'gift for a cook'] }])
  expect(notes(file, 'changed')).toEqual([])
})

it('shortens and drops what exceeds the limits, and says so', async () => {
  const pictures = Array.from({ length: 9 }, (_, at) => `${at}.jpg`).join(',')
  const row = `Wheel-Turned Porcelain Bowl with Green Glaze,7,"waterproof,b,c","${pictures}",${'word '.repeat(2001)}`
  const limits = { itemNameMax: 30, keywordsMax: 2, keywordLengthMax: 8 }
  const file = await read(lines('name,price,tags,images,description', row), { limits })
  expect(file.items).toMatchObject([
    { name: 'Wheel-Turned Porcelain Bowl', keywords: ['waterpro', 'b'] },
  ])
  expect(notes(file, 'changed')).toEqual([
    '2: name shortened to 30 characters',
    '2: keyword shortened to 8 characters',
    '2: keywords after the first 2 dropped',
    '2: pictures after the first 8 dropped',
    '2: description shortened to 10000 characters',
  ])
})

it('removes invisible characters, but not those that an emoji needs', async () => {
  const names = [
    'Bo\u200bwl\u202e',
    '\u001b[32mJar\u001b[0m',
    'C\0up',
    '👩‍💻 Mug',
    '"Tall\nvase"',
    'Cafe\u0301\u00a0 pot',
    '\u200b',
  ]
  const file = await read(lines('name,price', ...names.map((name) => `${name},7`)))
  expect(file.items.map(({ name }) => name)).toEqual([
    'Bowl',
    'Jar',
    'Cup',
    '👩‍💻 Mug',
    'Tall vase',
    'Café pot',
  ])
  expect(notes(file, 'changed')).toEqual(
    [2, 3, 4].map((line) => `${line}: invisible characters removed from name`),
  )
  expect(file.problems).toEqual([{ line: 9, message: 'has no name' }])
})

it('a comma inside an address does not separate pictures', async () => {
  const urls = ['https://img.example/w_300,h_200/a.jpg', 'https://img.example/b']
  const { items } = await read(`name,price,images\nBowl,7,"${urls.join(',')}, my bowl.png"`)
  expect(items[0]?.pictures).toEqual([...urls, 'my bowl.png'])
})
