/** The rules of docs/reference/rules.md about `./agora seller import` and `export`. */
import { existsSync, readFileSync, writeFileSync } from 'node:fs'
import { join } from 'node:path'
import { expect, it, onTestFinished } from 'vitest'
import type { CatalogueItem, SellerClient } from '../../seller/api.ts'
import { listOwnItems } from '../../seller/import/run.ts'
import { workbook } from '../../seller/import/read/testing.ts'
import { photo } from '../../common/metadata/photo.fixture.ts'
import { cleanPathOf, plainPicture, servePictures } from '../picture-server.ts'
import type { TestCluster } from '../../lab/torture/cluster/temporary-cluster.ts'
import { folderForAll } from '../../platform/testing/temporary-folder.ts'
import { assetPath } from '../../platform/assets.ts'
import { needs } from '../../platform/testing/needs.ts'
import { openTerminal, pseudoTerminal } from '../terminal.ts'
import { command } from './commands.ts'
import { lamp, password, usd } from '../../operations/demo/people.ts'
import { buyCart, newBuyer, newSeller, uniqueName } from './people.ts'
import { shopifyExport } from './shopify-export.ts'

/** The cluster's ITEMS_MAX. */
export const itemsMax = 700

export function importTests(cluster: () => TestCluster): void {
  const folder = folderForAll()

  /** A new seller, who is also logged in at the command line. */
  async function logIn(): Promise<SellerClient> {
    const name = uniqueName('s')
    const client = await newSeller(cluster().report, name)
    const login = await command(
      cluster(),
      'seller',
      'login',
      name,
      '--password-file',
      fileWith(password),
    )
    expect(login.status).toBe(0)
    return client
  }

  function fileWith(text: string | Uint8Array): string {
    const path = join(folder, `${uniqueName('items')}.csv`)
    writeFileSync(path, text)
    return path
  }

  const run = (text: string | Uint8Array, ...flags: string[]) =>
    command(cluster(), 'seller', 'import', fileWith(text), ...flags)

  async function sell(item: CatalogueItem | undefined, units: number): Promise<void> {
    const buyer = await newBuyer(cluster().report)
    await buyer.addToCart(item?.id ?? '', units)
    await buyCart(buyer)
  }

  it('names each line with a problem, and goes on where it has stopped [I13]', async () => {
    await logIn()
    const bolts = Array.from({ length: 600 }, (_, n) => `Bolt ${n},77,0.20,0`)
    const table = (...lines: string[]) => ['name,category,price,quantity', ...lines].join('\n')
    const input = table('Nut,77,1,many', 'Nail,77,cheap,0', ...bolts)
    const first = cluster().agora(['seller', 'import', '-'], { input })
    const stdout = '600 put up, 0 imported before, 2 with problems.\n'
    expect(first).toMatchObject({ status: 2, stdout })
    expect(first.stderr).toMatch(/-:2: quantity .*\n-:3: price /)

    const screws = bolts.map((line) => line.replace('Bolt', 'Screw'))
    const other = await logIn()
    const full = await run(table(...bolts, ...screws))
    expect(full.stderr).toMatch(/Stopped after 500 of 1200 items.*at most 700 items/s)
    const both = await Promise.all([1, 2].map(() => run(table(...bolts), '--json')))
    const [one, two] = both.map(({ stdout }) => JSON.parse(stdout))
    expect([one.created + two.created, one.existing + two.existing]).toEqual([100, 1_100])
    expect(await listOwnItems(other)).toHaveLength(600)
    expect(one).toMatchObject({ invalid: 0, problems: [] })
  })

  it('reads the export of another platform, and names all that it leaves out [I22]', async () => {
    const seller = await logIn()
    const dry = await run(shopifyExport(), '--dry-run', '--category', 'garden')
    expect(await listOwnItems(seller)).toEqual([])
    const real = await run(shopifyExport(), '--category', 'garden')
    const summaryOf = ({ stderr }: typeof dry) => stderr.replace(/^\S+/, '')
    expect([real.status, summaryOf(real)]).toEqual([0, summaryOf(dry)])
    const named = ['2 listings and 4 items', 'Vendor', 'go to Garden', 'Winter Cap', '--pictures']
    for (const text of named) expect(real.stderr).toContain(text)
    const description = 'Woven by the sea.\n\nSoft & cool.'
    expect(await listOwnItems(seller)).toMatchObject([
      { category: 2, description, options: [{ name: 'Size', value: 'S' }], quantity: 4 },
      { description, sku: 'HS-M', keywords: ['linen', 'summer shirt'] },
      { description, price: usd(5_200), quantity: 0 },
      { name: 'Rope Mat', category: 5 },
    ])
  })

  it('reads other columns once they are mapped [I22]', async () => {
    const seller = await logIn()
    const text = 'Ware;Kosten;MwSt\nBecher;1.299,50;19'
    const { status, stderr } = await run(text)
    const flags = ["--map 'Ware=name'", "--map 'Kosten=price'", "--map 'MwSt=price'"]
    expect([status, stderr.match(/(?<=\): )--map .*/g)]).toEqual([2, flags])
    const coded = await run('SKU;Ware;Preis\nB;Becher;3')
    expect([coded.status, coded.stderr]).toEqual([2, expect.stringContaining("--map 'Ware=name'")])
    await run(text, '--map', 'Ware=name', '--map', 'Kosten=price', '--map', 'MwSt=taxRate')
    expect(await listOwnItems(seller)).toMatchObject([
      { name: 'Becher', price: usd(129_950), taxRate: '19%' },
    ])
  })

  it('imports no sheet of several until they are chosen [I22]', needs(pseudoTerminal), async () => {
    const seller = await logIn()
    const sheet = (name: string) => [
      ['Name', 'Price'],
      [name, 7],
    ]
    const book = workbook({
      Pots: sheet('Bowl'),
      Tools: sheet('Rake'),
      Toys: sheet('Top'),
      Hats: sheet('Cap'),
    })
    const names = async () => (await listOwnItems(seller)).map(({ name }) => name)
    const { status, stderr } = await run(book)
    expect([status, await names()]).toEqual([2, []])
    expect(stderr).toMatch(/--all-sheets.*\n *--sheet 'Pots'\n *--sheet 'Tools'/)
    const { path: DATA_DIR } = cluster().directory
    const terminal = openTerminal(
      [process.execPath, assetPath('dist/launcher/main.js'), 'seller', 'import', fileWith(book)],
      { environment: { DATA_DIR, XDG_STATE_HOME: join(DATA_DIR, 'sessions') } },
    )
    onTestFinished(terminal.close)
    for (const question of ['all of them', 'Pots"\\?', 'Tools"\\?', 'Toys"\\?', 'Hats"\\?']) {
      await terminal.see(new RegExp(question))
      terminal.type(question.startsWith('Tools') ? 'y\r' : '\r')
    }
    expect([await terminal.ended(), await names()]).toEqual([0, ['Rake']])
    expect((await run(book, '--sheet', 'Pots', '--sheet', 'Toys')).status).toBe(0)
    expect(await names()).toEqual(['Rake', 'Bowl', 'Top'])
    expect((await run(book, '--all-sheets')).stdout).toContain('1 put up, 3 imported before')
  })

  it('changes items only with --update, and brings no sold unit back [I23]', async () => {
    const seller = await logIn()
    const head = 'name,category,price,quantity,keywords,sku'
    await run(`${head}\nTin Jug,3,11.00,4,jug,J-1\nElm Bowl,3,28.00,10,bowl,`)
    await sell((await listOwnItems(seller))[1], 3)
    const before = await listOwnItems(seller)
    const later = `${head}\nTin Jug,3,14.00,0,jug,J-1\nElm Bowl,3,28.00,10,bowl wood,`
    const { stderr } = await run(later)
    for (const text of ['11.00 USD → 14.00 USD', '4 → 0', 'bowl → bowl, wood', '--update']) {
      expect(stderr).toContain(text)
    }
    expect(await listOwnItems(seller)).toEqual(before)
    expect((await run(later, '--update')).stdout).toContain('2 updated')
    expect(await listOwnItems(seller)).toMatchObject([
      { price: usd(1_400), quantity: 0 },
      { keywords: ['bowl', 'wood'], quantity: 7 },
    ])
  })

  it("follows Agora's own columns, whatever stands beside them [I23]", async () => {
    const seller = await logIn()
    await run('name,price,quantity,sku\nTin Jug,11,4,J')
    const head = 'name,price,quantity,sku,Stock,Retail Price'
    const text = `${head}\nTin Jug,12,0,J,7,15\nElm Bowl,28,3,B,9,35`
    const { status, stderr } = await run(text, '--update')
    const items = await listOwnItems(seller)
    expect(items.map((item) => [item.price.amount, item.quantity, item.isDraft])).toEqual([
      [1_200, 0, undefined],
      [2_800, 3, undefined],
    ])
    expect([status, stderr]).toEqual([0, expect.stringMatching(/Stock.*Retail Price/)])
  })

  it('sells nothing on a guess, and publishes only its own drafts when told to [I22]', async () => {
    const seller = await logIn()
    await run('name,price,quantity,sku\nTin Jug,11,4,J')
    const [jug] = await listOwnItems(seller)
    await seller.editItem(jug?.id ?? '', { isDraft: true })
    const text = 'name,Unit Price,Selling Price,quantity,sku\nTin Jug,5,14,4,J\nElm Bowl,9,28,10,B'
    const offers = async () =>
      (await listOwnItems(seller)).map((item) => [item.price.amount, item.quantity, item.isDraft])
    const { status, stderr } = await run(text, '--update')
    expect(status).toBe(2)
    expect(stderr).toMatch(/\n\nTo decide\n {2}1 item keeps its price, and 1 item is a draft/)
    expect(stderr).toContain("--map 'Selling Price=price' --update --publish")
    expect(await offers()).toEqual([
      [1_100, 4, true],
      [expect.any(Number), 10, true],
    ])
    expect((await run(text, '--map', 'Selling Price=price', '--update', '--publish')).status).toBe(
      0,
    )
    const list = await run('sku,quantity\nB,6\nX,1', '--update')
    expect(list.stderr).toContain(':3: you have no item with the SKU "X"')
    expect(await offers()).toEqual([
      [1_400, 4, true],
      [2_800, 6, undefined],
    ])
  })

  it('says first what a file leaves open, and takes the answers as flags [I22]', async () => {
    const seller = await logIn()
    const text = "Name,Price,Stock,Category\nMocha,3,yes,Tom's brews\nSage,4,yes,Herbs"
    const dry = await run(text, '--dry-run')
    expect(dry.stderr).toMatch(/^.*\n\n2 new items .* Other\.\n[\s\S]*2 new items have no count/)
    expect(dry.stderr).toContain(String.raw`--map-category 'Tom'\''s brews=CATEGORY'`)
    const wrong = await run(text, '--map-category', 'Herbs=Plants')
    expect(wrong).toMatchObject({ status: 2, stderr: expect.stringContaining('Garden') })
    expect((await run(text, '--quantity', '-5')).status).toBe(2)
    const flags = ['--map-category', 'herbs=garden', '--quantity', '60']
    expect((await run(text, ...flags)).status).toBe(0)
    await sell((await listOwnItems(seller))[0], 2)
    const next = await run(text, ...flags, '--map-category', "Tom's brews=Kitchen", '--update')
    expect([next.status, next.stderr]).toEqual([0, expect.not.stringContaining('new item')])
    expect(await listOwnItems(seller)).toMatchObject([
      { name: 'Mocha', category: 3, quantity: 58 },
      { name: 'Sage', category: 5, quantity: 60 },
    ])
  })

  it('gives advice about unknown columns that works as it is printed [I22]', async () => {
    const seller = await logIn()
    const text = 'Name,SKU,Price,Stock,Era,Tyyppi\nJam,J,4,7,A,Kitchen\nJam,K,5,2,B,Kitchen'
    const { stderr } = await run(text)
    expect(stderr).toContain("with --update, and add: --map 'COLUMN=category'")
    const [, flags = ''] = /to ignore it: (.*)/.exec(stderr) ?? []
    const advised = [...flags.replaceAll("'", '').split(' '), '--map', 'Tyyppi=category']
    expect((await run(text, ...advised)).status).toBe(0)
    const items = await listOwnItems(seller)
    expect(items.filter((item) => !item.isDraft).map((item) => item.category)).toEqual([3, 3])
  })

  const shelf = 'name,sku,price,quantity\nTin Jug,J,11.00,5\nElm Bowl,B,28.00,5'
  const offersOf = async (seller: SellerClient) =>
    (await listOwnItems(seller)).map(({ price, quantity }) => [price.amount, quantity])

  it("keeps the price until a flag confirms a script's large change [I22]", async () => {
    const seller = await logIn()
    await run(shelf)
    const list = 'SKU,Price\nJ,1100\nB,29'
    const { status, stderr } = await run(list, '--update')
    expect([status, stderr]).toEqual([2, expect.stringMatching(/11\.00.*1,?100\.00.*--confirm-p/s)])
    expect((await offersOf(seller)).flat()).toEqual([1_100, 5, 2_900, 5])
    expect((await run(list, '--update', '--confirm-prices')).status).toBe(0)
    expect((await offersOf(seller)).flat()).toEqual([110_000, 5, 2_900, 5])
  })

  it("applies a script's lower count until flags answer, and a refill once [I23]", async () => {
    const seller = await logIn()
    await run(shelf)
    const sellJugs = async (units: number) => sell((await listOwnItems(seller))[0], units)
    const jugsAfter = async (...flags: string[]) => {
      const { status, stderr } = await run(shelf.replace('11.00', '11.50'), '--update', ...flags)
      return [(await offersOf(seller))[0]?.[1], status, stderr.match(/(?<=add )--[a-z-]+/g)]
    }
    await sellJugs(5)
    const aboutOrders = ['--subtract-open-orders', '--no-subtract-open-orders']
    expect(await jugsAfter()).toEqual([0, 2, ['--new-count', '--no-new-count', ...aboutOrders]])
    expect(await jugsAfter('--new-count')).toEqual([0, 2, aboutOrders])
    const answers = ['--new-count', '--no-subtract-open-orders']
    expect(await jugsAfter(...answers)).toEqual([5, 0, null])
    await sellJugs(1)
    expect(await jugsAfter(...answers)).toEqual([4, 0, ['--count-again']])
    expect(await jugsAfter(...answers, '--count-again')).toEqual([5, 0, null])
  })

  it('asks a person about large changes and open orders', needs(pseudoTerminal), async () => {
    const seller = await logIn()
    await run(shelf)
    await sell((await listOwnItems(seller))[1], 2)
    const path = fileWith('SKU,Price,Stock\nJ,0.11,5\nB,29,9')
    const argv = [process.execPath, assetPath('dist/launcher/main.js'), 'seller', 'import', path]
    const { path: DATA_DIR } = cluster().directory
    const environment = { DATA_DIR, XDG_STATE_HOME: join(DATA_DIR, 'sessions') }
    const answer = async (...steps: [question: RegExp, keys: string][]): Promise<number> => {
      const terminal = openTerminal([...argv, '--update'], { environment })
      onTestFinished(terminal.close)
      for (const [question, keys] of steps) {
        await terminal.see(question)
        terminal.type(keys)
      }
      return terminal.ended()
    }
    const aboutPrices = /Tin Jug.*11\.00.*0\.11[\s\S]*prices right\?/
    expect(await answer([aboutPrices, '\r'], [/include 2 units[\s\S]*not left\?/, 'y\r'])).toBe(2)
    expect(await offersOf(seller)).toEqual([
      [1_100, 5],
      [2_900, 7],
    ])
    expect(await answer([aboutPrices, 'y\r'])).toBe(0)
    expect((await offersOf(seller))[0]).toEqual([11, 5])
  })

  it('an export imports again without a change, also for another seller [I24]', async () => {
    const seller = await logIn()
    await run(shopifyExport())
    const { item } = await seller.createItem({ ...lamp, name: '=1+1', description: '<b>;"\n\n@x' })
    await seller.addPicture(item.id, (await plainPicture('blue')).toString('base64'))
    const path = join(folder, 'export.csv')
    // The addresses of pictures name the server that was asked.
    const exportAtOne = ['--server', cluster().report.sellers[0] ?? '', 'export']
    expect((await command(cluster(), 'seller', ...exportAtOne, path)).status).toBe(0)
    const text = readFileSync(path, 'utf8')
    expect(text).toContain(",'=1+1,")
    expect(cluster().agora(['seller', ...exportAtOne]).stdout).toBe(text)
    const exported = await listOwnItems(seller)
    await sell(exported[1], 3)
    const before = await listOwnItems(seller)
    expect((await run(text, '--update', '--pictures')).status).toBe(0)
    expect(await listOwnItems(seller)).toEqual(before)

    const other = await logIn()
    await run(text, '--pictures')
    const goods = (item: CatalogueItem) => {
      const { id, sellerId, createdAt, version, handle, listing, countId, imported, ...rest } = item
      return rest
    }
    expect((await listOwnItems(other)).map(goods)).toEqual(exported.map(goods))
    expect((await command(cluster(), 'seller', 'logout')).status).toBe(0)
    expect((await command(cluster(), 'seller', 'export', `${path}.2`)).status).not.toBe(0)
    expect(existsSync(`${path}.2`)).toBe(false)
  })

  it('loads pictures, completes them, and replaces them only with --update [I25]', async () => {
    const seller = await logIn()
    const files: Record<string, Buffer> = { '/back.png': await plainPicture('red', 5_000) }
    const server = await servePictures(files)
    onTestFinished(server.close)
    writeFileSync(join(folder, 'mat.png'), await photo())
    const text = shopifyExport(server.origin).replace('19.50,,', '19.50,,mat.png')
    const pictures = async () => (await listOwnItems(seller)).map((item) => item.pictures ?? [])
    // In a process, because the program that is built must find the library for pictures.
    const first = await cluster().agoraMeanwhile(['seller', 'import', fileWith(text), '--pictures'])
    expect(first.status).toBe(2)
    expect(first.stderr).toMatch(/:2: picture ".*front.png.*" cannot be loaded \(status 404\)/)
    const [[back] = [], , , mat] = await pictures()
    expect(mat).toEqual([cleanPathOf(await photo())])

    files['/front.png?v=1'] = await plainPicture('green')
    expect((await run(text, '--pictures')).stdout).toContain('1 picture added.')
    const whole = await listOwnItems(seller)
    expect(whole[2]?.pictures).toEqual([expect.any(String), back])
    await run(text, '--pictures', '--update')
    files['/back.png'] = await plainPicture('black')
    expect((await run(text, '--pictures')).stderr).toContain('pictures of 1 item')
    await run(text, '--pictures', '--update', '--dry-run')
    expect(await listOwnItems(seller)).toEqual(whole)
    await run(text, '--pictures', '--update')
    const [replaced] = await pictures()
    expect(replaced).toEqual([whole[0]?.picture, expect.not.stringContaining(back ?? '')])
  })
}
