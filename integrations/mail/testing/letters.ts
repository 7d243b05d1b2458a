/** Writes mails about one made-up purchase, whose parts a test can change. */
import { AppError } from '../../../common/errors.ts'
import { HOUSE_SELLER } from '../../../common/ids.ts'
import type { Recipient } from '../../../common/orders/address.ts'
import type { PaymentMode } from '../../../common/payment-state.ts'
import type { Order__Output, SellerRating__Output } from '../../../db-products/api.ts'
import { withAddress } from '../letters/address.ts'
import type { Sources } from '../letters/content.ts'
import { type WrittenLetter, writeLetter } from '../letters/write.ts'
import type { Letter, Mail } from '../sender/ports.ts'

export const secret = 'sixteen characters'
const usd = (amount: number) => ({ amount, currency: 'USD' })

export type Scene = {
  readonly itemNames?: readonly string[]
  /** Of the marketplace, the seller, the carrier and the account. */
  readonly name?: string
  /** The name of the seller alone. */
  readonly shop?: string
  readonly seller?: Pick<SellerRating__Output, 'isTrader' | 'trader'>
  /** For each item. Empty: none. */
  readonly exemptions?: readonly string[]
  readonly ordersFailWith?: Error
  readonly colour?: string
  /** The public contact of the seller's shop. */
  readonly shopEmail?: string
  /** The last item is that of another seller. */
  readonly hasTwoSellers?: true
  readonly order?: Partial<Order__Output>
  /** Where the purchase goes. Null: the address is erased. */
  readonly address?: Partial<Recipient> | null
  readonly isUnconfirmed?: true
  readonly isHidden?: true
  /** Without it, the marketplace is a demo. */
  readonly paymentMode?: PaymentMode
  /** Without it, the purchase is paid at the mock. */
  readonly checkoutId?: string
  /** It was made at a partner. */
  readonly hasNoPurchase?: true
  /** Replaces all that only the buyer may read, and all free words about the order. */
  readonly personal?: string
}

function sourcesOf({ itemNames = ['Desk Lamp', 'Linen Shade'], name, ...scene }: Scene): Sources {
  const { personal } = scene
  const said = personal ?? name
  const { soldBy = '', pickup = null } = scene.order ?? {}
  const sellerId = soldBy ? HOUSE_SELLER : 7
  const lines = itemNames.map((itemName, place) => ({
    itemId: `4-${place}`,
    name: itemName,
    sku: '',
    ...(scene.exemptions?.[place] && { exemption: scene.exemptions[place] }),
    sellerId: scene.hasTwoSellers && place === itemNames.length - 1 ? 8 : sellerId,
    soldBy,
    price: usd(4_490),
    quantity: 2,
    shipped: 0,
    cancelled: 0,
    returned: 0,
    refunded: 0,
  }))
  const one = [{ itemId: '4-0', quantity: 1 }]
  const parcel = {
    carrier: said ?? 'USPS',
    trackingNumber: personal ?? '9400 1000 0000 0034 0434',
    atMs: 0,
  }
  const words = {
    reason: personal ?? 'It flickers',
    answer: said ?? 'It was whole when it left.',
    instructions: said ?? 'Send it to 5 Pearl Street.',
    appeal: personal ?? 'It flickers all the same',
    verdict: said ?? 'The photo shows it.',
  }
  const order: Order__Output = {
    id: 12,
    sellerId,
    soldBy,
    purchaseId: 'p1',
    state: 'open',
    lines,
    postage: usd(500),
    addressId: 'a',
    pickup,
    parts: [],
    cancellation: null,
    placedAtMs: 0,
    isPostageRefunded: false,
    isRestored: false,
    isUntracked: false,
    refunding: 0,
    bounced: 0,
    repayments: [],
    shipments: [{ ...parcel, lines: one, storeId: 0, storeName: '', former: [] }],
    returns: [
      {
        state: 'requested',
        stage: '',
        lines: one,
        answered: [],
        ...words,
        byOperator: false,
        mayAppeal: !soldBy,
        amount: 0,
        atMs: 0,
      },
    ],
    isPostageOwed: false,
    postageRate: null,
    granted: null,
    refunded: null,
    owed: 0,
    remarks: [],
    disputes: [],
    isHeldForPartner: false,
    readyAtMs: 0,
    sender: '7',
    ...scene.order,
  }
  const postage = [{ sender: soldBy ? `${soldBy}/7` : '7', amount: 500 }]
  const purchase = {
    id: 'p1',
    checkout: scene.checkoutId && { id: scene.checkoutId },
    lines,
    postage,
    cardLast4: personal ?? '4242',
    total: usd(lines.length * 8_980 + 500),
    delivery: { addressId: 'a', pickup: pickup ? [pickup.storeId] : [] },
  }
  const refund = { purchaseId: 'p1', lines: one, postage, total: usd(4_990), reason: said ?? '' }
  const payout = {
    id: 'K7M2Q9XW4B-7',
    amount: 16_164,
    bank: { number: 'DE89370400440532013000' },
    reference: name ?? 'SEPA 4711',
    reason: name ?? 'The account is closed.',
  }
  const recipient = {
    name: said ?? 'Ada Lovelace',
    line1: said ?? '12 Main Street',
    ...{ city: 'Boulder', region: 'CO', postalCode: '80302', country: 'US' },
    contact: personal ?? '555 0100',
    ...scene.address,
  }
  const groups = {
    customers: {
      getAddresses: async () => ({
        addresses: scene.address === null ? [] : [{ id: 'a', recipient }],
        notes: [],
      }),
      getAccount: async () => ({ account: { name: personal ?? 'Ada', createdAtMs: 0 } }),
      async getPurchase() {
        if (scene.hasNoPurchase) throw new AppError('PURCHASE_NOT_FOUND')
        return { purchase }
      },
      getRefund: async () => ({ refund }),
      getShops: async () => ({
        shops: [{ name: name ?? 'Sam’s Lights', page: { email: scene.shopEmail } }],
      }),
    },
    products: {
      async getOrder({ orderId, ...owner }: { orderId: number }) {
        if (!('sellerId' in owner || 'buyerId' in owner)) throw new AppError('INVALID_ARGUMENT')
        if (orderId !== order.id) throw new AppError('ORDER_NOT_FOUND')
        return { order }
      },
      async listBuyerOrders() {
        if (scene.ordersFailWith) throw scene.ordersFailWith
        return { orders: [order] }
      },
      listPayoutsForMail: async () => ({ payouts: [payout] }),
      getItems: async () => ({ items: lines }),
      getSellerRating: async () => scene.seller ?? {},
    },
  }
  const brand = { name: name ?? 'Lamp Market', ...(scene.colour && { colour: scene.colour }) }
  const front = { headline: '', text: '', sellWithUs: false }
  return {
    groups: groups as unknown as Sources['groups'],
    settings: {
      current: async () => ({
        ...brand,
        pages: [],
        categoryNames: {},
        front,
        paymentMode: scene.paymentMode,
      }),
    },
    sellerName: async () => soldBy || (scene.shop ?? name ?? 'Sam’s Lights'),
    config: { clusterSecret: secret, currency: 'USD', currencyDecimals: 2 },
    origins: { buyer: 'https://shop.example', seller: 'https://desk.example' },
  }
}

const cancelled = { kind: 'cancellation', lines: [{ itemId: '4-0', quantity: 1 }] }

/** One of each mail. */
export const samples = {
  confirm: { kind: 'confirm', about: 'stamp' },
  reset: { kind: 'reset', about: 'stamp', role: 'seller' },
  newPassword: { kind: 'notice', about: 'password', number: 0 },
  newAddress: { kind: 'notice', about: 'address', role: 'seller' },
  suspended: { kind: 'standing', about: 'suspended', text: 'Too many payments were disputed.' },
  approved: { kind: 'standing', about: 'active', role: 'seller' },
  refused: {
    kind: 'standing',
    about: 'refused',
    role: 'seller',
    text: 'We only take local shops.',
  },
  hidden: { kind: 'hidden', about: '4-0', role: 'seller', text: 'It has no safety mark.' },
  purchase: { kind: 'purchase' },
  failure: { kind: 'failure' },
  refund: { kind: 'refund' },
  shipment: { kind: 'shipment' },
  cancelledBySeller: { ...cancelled, by: 'seller', text: 'The last one was broken. Sorry!' },
  cancelledByBuyer: { ...cancelled, by: 'buyer', role: 'seller', text: 'It flickers' },
  order: { kind: 'order', role: 'seller' },
  return: { kind: 'return', role: 'seller' },
  requested: { kind: 'return' },
  accepted: { kind: 'claim', text: 'accepted' },
  declined: { kind: 'claim', text: 'declined' },
  appealed: { kind: 'claim', text: 'appealed', role: 'seller' },
  overruled: { kind: 'claim', text: 'refunded', by: 'operator', role: 'seller' },
  lateOrder: { kind: 'reminder', number: 0, role: 'seller' },
  lateAnswer: { kind: 'reminder', role: 'seller' },
  repayment: { kind: 'repayment', text: '300', role: 'seller' },
  disputeLost: { kind: 'dispute', text: 'lost', role: 'seller' },
  refundAtStripe: { kind: 'dispute', text: 'refund lost', role: 'seller' },
  refundBorne: { kind: 'dispute', text: 'refund settled', by: 'seller', role: 'seller' },
  disputeBorne: { kind: 'dispute', text: 'settled', by: 'seller', role: 'seller' },
  tracking: { kind: 'tracking' },
  bank: { kind: 'bank', about: '3000', number: 3, role: 'seller' },
  payout: { kind: 'payout', about: 'K7M2Q9XW4B-7', role: 'seller' },
  bounce: { kind: 'bounce', about: 'K7M2Q9XW4B-7', role: 'seller' },
} as const satisfies Record<string, Partial<Mail>>

/** As it is sent. */
export async function letterOf(fields: Partial<Mail>, scene: Scene = {}): Promise<Letter> {
  const { address, ...letter } = await writtenLetterOf(fields, scene)
  return withAddress(letter, address)
}

export async function writtenLetterOf(fields: Partial<Mail>, scene: Scene): Promise<WrittenLetter> {
  const mail: Mail = {
    id: 1,
    role: 'buyer',
    accountId: 7,
    causedAtMs: 0,
    attempts: 0,
    dueAtMs: 0,
    problem: '',
    kind: '',
    about: '12',
    number: 1,
    lines: [],
    by: '',
    text: '',
    ...fields,
  }
  const { isUnconfirmed, isHidden, personal, name = 'ada' } = scene
  const addressed = {
    group: '',
    mail,
    to: 'ada@buyers.example',
    username: personal ?? name,
    ...(isUnconfirmed && { isUnconfirmed }),
    ...(isHidden && { isHidden }),
  }
  const letter = await writeLetter(addressed, sourcesOf(scene), { atUnixMs: 0 })
  if (letter === undefined) throw new Error('It is dropped')
  return letter
}
