/**
 * The demo sellers and their items, always the same. Each line of a shelf is
 * `name | price in minor units | keywords | sizes`, and becomes one item for each variant and size.
 */
import { type Option, variantName } from '../../common/listings.ts'
import { seededRandom } from '../../common/random.ts'
import { descriptionOf } from './descriptions.ts'

export type DemoItem = {
  /** With its options. */
  readonly name: string
  readonly category: number
  readonly keywords: readonly string[]
  readonly description: string
  readonly condition: 'new' | 'used'
  /** Minor units. */
  readonly amount: number
  readonly quantity: number
  readonly sku: string
  /** None: it is in no listing. */
  readonly options: readonly Option[]
  /** What its picture shows: see drawings/. */
  readonly title: string
  readonly variant: string
}

/** What the shop shows once: the variants of a listing, or a single item. */
export type DemoOffer = readonly DemoItem[]

export type DemoSeller = {
  readonly username: string
  readonly name: string
  readonly offers: readonly DemoOffer[]
  /** Those of all its offers. */
  readonly items: readonly DemoItem[]
}

type Shelf = {
  readonly category: number
  /** What the variants are values of. Without it, each is an offer of its own. */
  readonly option?: string
  readonly variants: readonly string[]
  readonly lines: readonly string[]
}

export { demoPassword } from '../../roles/server/accounts/demo-password.ts'

const sellers: readonly (Shelf & Pick<DemoSeller, 'username' | 'name'>)[] = [
  {
    username: 'northlane',
    name: 'North Lane Outfitters',
    category: 2,
    option: 'Colour',
    variants: ['red', 'black', 'blue'],
    lines: [
      'Trail Shoe | 8990 | shoe hiking outdoor',
      'Rain Jacket | 12900 | jacket rain outdoor | S M L XL',
      'Wool Sweater | 6990 | sweater wool winter | S M L',
      'Canvas Backpack | 7450 | backpack canvas travel',
      'Leather Belt | 3990 | belt leather',
      'Knit Hat | 1990 | hat wool winter',
      'Running Shorts | 2990 | shorts running sport | S M L',
      'Linen Shirt | 4990 | shirt linen summer | S M L XL',
      'Ski Gloves | 4590 | gloves ski winter | S M L',
      'Sports Socks | 1290 | socks sport',
    ],
  },
  {
    username: 'paperboat',
    name: 'Paper Boat Books',
    category: 1,
    option: 'Binding',
    variants: ['hardback', 'paperback'],
    lines: [
      'Sailing Alone | 1890 | book sea travel',
      'The Salt Road | 1450 | book novel history',
      'Birds of the Coast | 2900 | book birds nature',
      'Field Guide to Clouds | 2350 | book sky weather',
      'Bread in Five Steps | 2100 | book baking bread',
      'The Last Lighthouse | 1290 | book novel sea',
      'Night Trains | 1690 | book travel rail',
      'Small Gardens | 2450 | book garden plants',
      'Maps We Lost | 3200 | book maps history',
      'Chess for Two | 1550 | book chess games',
      'The Quiet Forest | 1350 | book novel nature',
      'Letters from Oslo | 1790 | book letters travel',
      'Every Knot | 990 | book knots sailing',
    ],
  },
  {
    username: 'kettle',
    name: 'Kettle & Oak Kitchen',
    category: 3,
    option: 'Size',
    variants: ['small', 'large'],
    lines: [
      'Cast Iron Pan | 4990 | pan iron kitchen',
      'Copper Kettle | 8950 | kettle copper kitchen',
      'Oak Cutting Board | 3490 | board oak kitchen',
      'Chef Knife | 7990 | knife steel kitchen',
      'Ceramic Bowl | 1890 | bowl ceramic kitchen',
      'Tea Pot | 2990 | tea pot kitchen',
      'Coffee Grinder | 5490 | coffee grinder kitchen',
      'Pepper Mill | 2790 | pepper mill kitchen',
      'Glass Jar | 790 | jar glass storage',
      'Baking Tray | 1590 | baking tray kitchen',
      'Rolling Pin | 1490 | baking pin kitchen',
      'Salad Spinner | 2490 | salad kitchen',
    ],
  },
  {
    username: 'sparkbay',
    name: 'Sparkbay Electronics',
    category: 4,
    option: 'Colour',
    variants: ['black', 'white', 'silver'],
    lines: [
      'Wireless Headphones | 14900 | audio music wireless',
      'USB-C Charger 65 W | 3990 | charger usb power',
      'Desk Lamp LED | 4490 | lamp led desk',
      'Bluetooth Speaker | 6990 | audio speaker music',
      'Mechanical Keyboard | 11900 | keyboard desk',
      'Vertical Mouse | 5990 | mouse desk',
      'Power Bank 20 Ah | 4290 | battery power usb',
      'Webcam 1080p | 6490 | camera video desk',
      'Smart Plug | 1990 | plug power home',
      'E-Reader 7 inch | 15900 | reader book screen',
    ],
  },
  {
    username: 'greenfoot',
    name: 'Greenfoot Garden',
    category: 5,
    option: 'Pack',
    variants: ['set of 1', 'set of 3'],
    lines: [
      'Tomato Seeds | 390 | seeds tomato garden',
      'Clay Flower Pot | 990 | pot clay garden',
      'Pruning Shears | 2490 | shears garden tool',
      'Watering Can | 1990 | water can garden',
      'Bird Feeder | 2290 | birds feeder garden',
      'Lavender Plant | 890 | plant lavender garden',
      'Garden Gloves | 1190 | gloves garden',
      'Solar Path Light | 1690 | light solar garden',
      'Compost Bucket | 2890 | compost garden',
      'Herb Seeds | 490 | seeds herb garden',
      'Hand Trowel | 1390 | trowel garden tool',
    ],
  },
  {
    username: 'attic',
    name: 'The Second Attic',
    category: 6,
    variants: ['worn', 'good', 'like new'],
    lines: [
      'Film Camera | 8900 | camera film vintage',
      'Record Player | 12500 | audio vinyl vintage',
      'Brass Compass | 3450 | compass brass vintage',
      'Wooden Chess Set | 4200 | chess wood games',
      'Typewriter | 9900 | type vintage desk',
      'Pocket Watch | 7600 | watch vintage',
      'Enamel Mug | 650 | mug enamel kitchen',
      'Radio 1962 | 5400 | radio audio vintage',
      'Travel Trunk | 8800 | trunk travel vintage',
      'Jigsaw Puzzle | 890 | puzzle games',
      'Denim Jacket | 3900 | jacket denim',
      'Road Bicycle | 24900 | bicycle sport',
    ],
  },
]

const accessories = [
  'Gift Card Envelope | 190 | gift paper',
  'Cotton Tote Bag | 990 | bag cotton travel',
  'Beeswax Candle | 1290 | candle home gift',
  'Notebook A5 | 790 | paper desk',
  'Pencil Set | 590 | pencil desk',
  'Umbrella | 2190 | rain travel',
  'Water Bottle | 1890 | bottle sport travel',
  'Picnic Blanket | 3290 | blanket outdoor',
] as const

const colours = ['red', 'green', 'blue', 'yellow', 'grey', 'white', 'black', 'orange'] as const

/** So that a picker shows all that it can: these are sold out, or not made at all. */
const soldOut = ['Linen Shirt, blue / S', 'Rain Jacket, red / L', 'Wool Sweater, black / S']
const notMade = ['Linen Shirt, red / XL', 'Rain Jacket, blue / XL']

export function demoSellers(): DemoSeller[] {
  const random = seededRandom(2_001)
  return sellers.map(({ username, name, ...shelf }, index) => {
    const offers = mixed([
      ...offersOf(shelf),
      ...offersOf({
        category: 7,
        option: 'Colour',
        variants: colours.slice(0, 4 + (index % 3)),
        lines: accessories.slice(index % 4, (index % 4) + 5),
      }),
    ])
    return { username, name, offers, items: offers.flat() }
  })

  /** Otherwise the newest items would be the umbrellas of all sellers. The first stays first. */
  function mixed(offers: DemoOffer[]): DemoOffer[] {
    const drawn = offers
      .slice(1)
      .map((offer) => ({ offer, place: random.next() + (offer[0]?.category === 7 ? -0.6 : 0) }))
    return [
      ...offers.slice(0, 1),
      ...drawn.sort((a, b) => a.place - b.place).map(({ offer }) => offer),
    ]
  }

  function offersOf(shelf: Shelf): DemoOffer[] {
    const lines = shelf.lines.map((line) => itemsOf(shelf, line))
    return shelf.option === undefined ? lines.flat().map((item) => [item]) : lines
  }

  function itemsOf({ category, option, variants }: Shelf, line: string): DemoItem[] {
    const [title = '', price = '', words = '', sizes] = line.split(' | ')
    const all = variants.flatMap((variant, place) =>
      (sizes?.split(' ') ?? [undefined]).map((size) => {
        const options = [
          { name: option ?? '', value: variant },
          ...(size === undefined ? [] : [{ name: 'Size', value: size }]),
        ]
        const name = variantName(title, options)
        const isUsed = category === 6 || (size === undefined && random.next() < 0.1)
        const quantity = category === 6 ? random.integer(1, 3) : random.integer(5, 200)
        return {
          name,
          title,
          variant,
          category,
          keywords: words.split(' '),
          description: descriptionOf(title, variant),
          condition: isUsed ? ('used' as const) : ('new' as const),
          amount: Math.round(Number(price) * (1 + place * 0.08)),
          quantity: soldOut.includes(name) ? 0 : quantity,
          sku: name.toUpperCase().replace(/\W+/g, '-'),
          options: option === undefined ? [] : options,
        }
      }),
    )
    return all.filter(({ name }) => !notMade.includes(name))
  }
}
