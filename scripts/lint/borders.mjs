// Which folder may import which. check-borders.mjs enforces it in `npm run lint`.
// A name stands for a folder and for a file: `buyer/api` is buyer/api/ and buyer/api.ts.

const base = ['common', 'platform']
const databases = [
  'db-customers/api',
  'db-customers/config',
  'db-products/api',
  'db-products/config',
]
const payments = [
  'payment-soap/client',
  'payment-soap/config',
  'payment-soap/ledger-client',
  'integrations/stripe',
]
const clients = ['buyer/api', 'seller/api', 'roles/api']
/** A protocol core sees neither the other core, nor the driver, the storage or the transport. */
const pureCore = [
  'common',
  'replication/protocol',
  'replication/replicated-log',
  'replication/refused-change',
  'replication/halted-voters',
  'replication/shortest-time',
]
/** The servers and what they use, for those who start and operate them. */
const marketplace = [
  ...base,
  'replication',
  ...databases,
  ...payments,
  'roles',
  'integrations/consortium',
  'integrations/mail',
  'purchases',
  'seller',
  'buyer',
  'portals',
  'office',
]
const cluster = [...marketplace, 'operations/cluster']
/** The payment service's own records, which only audits, backups and restores read. */
const paymentLedger = [
  'payment-soap/changes',
  'payment-soap/ledger-copy',
  'payment-soap/ledger-pages',
]
const recovery = [
  'operations/audit',
  'operations/backup',
  'operations/settle',
  'operations/restore',
]

/** From the bottom up. The longest name that fits a file counts. */
export const mayImport = {
  common: [],
  platform: ['common'],
  replication: base,
  'replication/raft': pureCore,
  'replication/sequencer': pureCore,

  'db-customers': [...base, 'replication'],
  'db-products': [...base, 'replication'],
  'payment-soap': base,
  'integrations/stripe': [...base, 'payment-soap/client', 'payment-soap/ledger-pages'],

  roles: [...base, ...databases],
  'integrations/consortium': [...base, 'db-products/api', 'roles'],
  'integrations/mail': [...base, ...databases, 'roles'],
  purchases: [...base, ...databases, ...payments, 'roles', 'integrations/consortium'],
  seller: [...base, ...databases, 'roles'],
  buyer: [
    ...base,
    ...databases,
    ...payments,
    'roles',
    'integrations/consortium',
    'integrations/mail',
    'purchases',
  ],
  portals: [...base, ...databases, 'roles'],
  'seller/till': [...base, 'roles'],
  office: [
    ...base,
    ...databases,
    ...payments,
    'roles',
    'integrations/consortium',
    'integrations/mail',
    'purchases',
    'seller',
    'buyer',
  ],

  'operations/demo': [...base, 'roles', 'seller', 'buyer'],
  'operations/cluster': [...marketplace, 'operations/demo'],
  'operations/audit': [...cluster, ...paymentLedger],
  'operations/backup': [...cluster, ...paymentLedger],
  // It applies the groups' commands itself.
  'operations/backup/changes/replay': [
    ...cluster,
    ...paymentLedger,
    'operations/backup',
    'db-customers/application',
    'db-products/application',
  ],
  'operations/init': [...cluster, 'operations/backup'],
  'operations/settle': [
    ...cluster,
    ...paymentLedger,
    'payment-soap/repair',
    'operations/audit',
    'operations/backup',
  ],
  'operations/restore': [
    ...cluster,
    ...paymentLedger,
    'operations/audit',
    'operations/backup',
    'operations/init',
    'operations/settle',
  ],
  'operations/doctor': [...cluster, 'operations/backup'],
  'operations/cli': [...cluster, ...recovery],
  deploy: [...cluster, 'operations/doctor'],

  'lab/bench': [
    ...cluster,
    ...recovery,
    'operations/demo',
    'db-products/search',
    'payment-soap/ledger-lines',
  ],
  'lab/torture': [...marketplace, 'operations', 'deploy', 'lab/bench'],
  'lab/network': [...cluster, 'operations/demo', 'lab/bench', 'lab/torture/cluster'],

  launcher: [...marketplace, 'operations', 'lab'],
  // It runs in a browser, so it imports no platform.
  web: [
    'common',
    ...clients,
    'seller/import',
    'payment-soap/card',
    'integrations/consortium/views',
    'seller/till',
    'operations/cluster/page',
    'replication/recording',
    'office/api',
    'docs',
  ],
  index: ['common', ...clients],
  scripts: ['platform/testing'],
}

/**
 * What a folder may also name in `import type`. An operation's declaration holds its handler, so a
 * client takes the types of its calls from code that it must never load.
 */
export const mayImportTypes = {
  'buyer/api': ['buyer/operations'],
  'seller/api': ['seller/operations'],
  'roles/api': ['roles/operations'],
  'seller/till': ['seller/operations'],
  'web/desk': ['seller/operations'],
  'web/shop': ['buyer/operations'],
  'web/office': ['office'],
}

/** These only gather folders. Each folder in them has its own row above. */
export const gathering = ['integrations', 'operations', 'lab']

/**
 * The order within a folder, from the bottom up. Each of its folders and files imports only those
 * before it. Files are named without `.ts`, and tests are exempt.
 */
export const floors = {
  'db-products': [
    // What calls are declared with.
    ...['cursor', 'fields', 'route', 'ask-groups', 'declare', 'step'],
    // What is for sale.
    ...['sellers', 'items', 'setup', 'pictures', 'sales', 'stores', 'shipping', 'trades'],
    ...['votes', 'editing', 'search', 'browsing'],
    // Orders and their money.
    ...['orders', 'ledger', 'fulfilment', 'tills', 'refunds', 'reservations'],
    // What spans these.
    ...['shops', 'consortium', 'portals', 'office', 'deletion', 'mail', 'audit'],
    // The group as a whole, its clients, and its process.
    ...['feed', 'numbers', 'dates', 'binding', 'calls', 'upgrade', 'application'],
    ...['groups', 'api', 'config', 'service', 'replica', 'main'],
  ],
  'operations/cluster': [
    // What a cluster is.
    ...[
      'format',
      'fail',
      'generous-limits',
      'config',
      'operator',
      'plan',
      'flags',
      'directory',
      'processes',
      'cluster',
    ],
    // What can be found out about it.
    ...['servers', 'duties', 'secrets', 'consortium', 'groups', 'settings', 'status', 'preflight'],
    // The commands that change it.
    ...['members', 'compare', 'refuse', 'control'],
    // What runs beside its processes, and what starts them all.
    ...['office', 'notices', 'page', 'monitoring', 'start'],
  ],
}

const ofRoles = (part) => ['buyer', 'seller', 'roles'].map((folder) => `${folder}/${part}`)

/** Borders within the folders above. */
export const neverImports = [
  { from: ofRoles('api'), to: ['operations', 'server', 'cli'].flatMap(ofRoles) },
  { from: ofRoles('cli'), to: ofRoles('server') },
  { from: ofRoles('server'), to: ofRoles('cli') },
  {
    from: ['api', 'cli', 'import', 'operations', 'server'].map((part) => `seller/${part}`),
    to: ['seller/till'],
  },
]
