/** The machines of a torture run, and their hosts file (see deploy/cloudlab/hosts.example). */
import { groupNumbers, productGroupName } from '../../../common/product-groups.ts'
import type { Settings } from './settings.ts'

/** The processes of each machine, as the hosts file names them. The clients are on the last one. */
export type Layout = readonly (readonly string[])[]

const oneEach = (group: string, count: number): string[][] =>
  Array.from({ length: count }, (_, number) => [`${group}-${number}`])

export const layouts = {
  /** Machines that run a bit of everything, and a spare one for new members. */
  small: [
    ['customers-0', 'products-0', 'seller-0', 'buyer-0', 'order-portal-0'],
    ['customers-1', 'products-1', 'seller-1', 'buyer-1'],
    ['customers-2', 'products-2', 'payment', 'order-portal-1'],
    [],
    ['client'],
  ],
  /** 22 machines: one for each process, and one for the clients. */
  full: [
    ...oneEach('customers', 5),
    ...oneEach('products', 5),
    ...oneEach('seller', 4),
    ...oneEach('buyer', 4),
    ...oneEach('order-portal', 2),
    ['payment'],
    ['client'],
  ],
} satisfies Record<string, Layout>

/** Each machine with a products replica gets one of every products group. */
export function withProductGroups(layout: Layout, count: number): Layout {
  const inEachGroup = (name: string): string[] =>
    groupNumbers(count).map((group) => name.replace('products', productGroupName(group)))
  return layout.map((names) =>
    names.flatMap((name) => (name.startsWith('products-') ? inEachGroup(name) : name)),
  )
}

/** `products2` for `products2-0`, and `buyer` for `buyer-1`. */
export const teamOf = (name: string): string => name.replace(/-\d+$/, '')

export const isReplica = (name: string): boolean => /^(customers|products)/.test(name)

/** With these processes on the machine of this index, and on no other. */
export function withProcesses(
  layout: Layout,
  names: readonly string[],
  index: number | undefined,
): Layout {
  return layout.map((present, n) => [
    ...present.filter((name) => !names.includes(name)),
    ...(n === index ? names : []),
  ])
}

export function hostsFile(
  layout: Layout,
  addresses: readonly string[],
  settings: Settings,
): string {
  // bootstrap.sh refuses a machine that has no line.
  const lines = layout.flatMap((names, n) =>
    (names.length > 0 ? names : ['client']).map((name) => `${addresses[n]} ${name}`),
  )
  return [...lines, ...Object.entries(settings).map((setting) => setting.join('=')), ''].join('\n')
}
