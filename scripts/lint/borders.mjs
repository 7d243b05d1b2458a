// Which folder may import which. check-borders.mjs enforces it in `npm run lint`.
// A name stands for a folder and for a file: `buyer/api` is buyer/api/ and buyer/api.ts.

const base = ['common', 'platform']
const databases = [
  'db-customers/api',
  'db-customers/config',
  'db-products/api',
  'db-products/config',
]
const payments = ['payment-soap/client', 'payment-soap/config', 'payment-stripe']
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
/** What those need who start and operate the marketplace. */
const marketplace = [
  ...base,
  'replication',
  ...databases,
  ...payments,
  'roles',
  'buyer',
  'seller',
  'consortium',
  'mail',
  'portals',
  'till',
  'office/api',
  'office/config',
  'office/server',
  'office/work',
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
  'payment-stripe': [...base, 'payment-soap/client', 'payment-soap/ledger-pages'],
  roles: [...base, ...databases],
  consortium: [...base, 'db-products/api', 'roles'],
  mail: [...base, ...databases, 'roles'],
  seller: [...base, ...databases, 'roles'],
  buyer: [...base, ...databases, ...payments, 'roles', 'consortium', 'mail'],
  portals: [...base, ...databases, 'roles'],
  till: [...base, 'roles', 'seller/api/operations'],
  office: [...base, ...databases, ...payments, 'roles', 'consortium', 'mail', 'seller', 'buyer'],
  demo: [...base, 'roles', 'seller', 'buyer'],
  cluster: [...marketplace, 'demo'],
  'audit-and-recovery': [
    ...marketplace,
    'cluster',
    'payment-soap/ledger-copy',
    'payment-soap/ledger-pages',
  ],
  'office/cli': [...marketplace, 'cluster', 'audit-and-recovery'],
  deploy: [...marketplace, 'cluster'],
  bench: [...marketplace, 'demo', 'cluster', 'audit-and-recovery', 'db-products/search'],
  torture: [
    ...marketplace,
    'demo',
    'cluster',
    'audit-and-recovery',
    'office/cli',
    'deploy',
    'bench',
  ],
  'bench/network': [...marketplace, 'demo', 'cluster', 'bench', 'torture/cluster'],
  launcher: [
    ...marketplace,
    'demo',
    'cluster',
    'audit-and-recovery',
    'office/cli',
    'bench',
    'torture',
  ],
  // It runs in a browser, so it imports no platform.
  web: [
    'common',
    ...clients,
    'seller/import',
    'payment-soap/card',
    'consortium/views',
    'till',
    'cluster/page',
    'replication/recording',
    'office/api',
    'docs',
  ],
  index: ['common', ...clients],
  scripts: ['platform/testing'],
}

/**
 * These count as top-level folders. The cluster starts an office, whose commands use the cluster.
 * A torture run uses parts of the benchmarks, and one benchmark uses its machines.
 */
export const ownLayers = ['office/cli', 'bench/network']

const ofRoles = (part) => ['buyer', 'seller', 'roles'].map((folder) => `${folder}/${part}`)

/** Borders within the folders above. */
export const neverImports = [
  { from: ofRoles('api'), to: [...ofRoles('server'), ...ofRoles('cli')] },
  { from: ofRoles('cli'), to: ofRoles('server') },
  { from: ofRoles('server'), to: ofRoles('cli') },
  { from: ['office/api', 'office/config', 'office/server', 'office/work'], to: ['office/cli'] },
]
