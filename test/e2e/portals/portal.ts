/** A business for tests. Its writes resolve with the error code of their Reply. */
import { PortalClient, PortalError } from '../../../portals/client.ts'
import type { TestCluster } from '../../../lab/torture/cluster/temporary-cluster.ts'
import { uniqueName } from '../people.ts'

export const keys = {
  business: 'the-key-of-a-partner',
  otherBusiness: 'the-key-of-another-partner',
  operator: 'the-key-of-the-operator',
} as const

const opened: PortalClient[] = []

export function closePortals(): void {
  for (const client of opened.splice(0)) client.close()
}

export function clientOf(portals: readonly string[], key: string | undefined): PortalClient {
  const client = new PortalClient({ portals, key, giveUpAfterMs: 120_000 })
  opened.push(client)
  return client
}

export function codeOf(call: Promise<unknown>): Promise<number> {
  return call.then(
    () => 0,
    (error) => (error instanceof PortalError ? error.code : Promise.reject(error)),
  )
}

type Thing = 'Client' | 'Product' | 'Order'

/** Each call goes to the next of all portals. */
export function businessAt({ report }: TestCluster, key: string = keys.business) {
  const portals = [...report.adminPortals, ...report.orderPortals]
  const clients = portals.map((portal) => clientOf([portal], key))
  let calls = 0
  const next = () => clients[calls++ % clients.length] as PortalClient
  const put =
    (verb: 'Create' | 'Update') =>
    (thing: Thing, id: string, data: unknown, CID = '') => {
      const ids = { OID: id, PID: id, CID: thing === 'Client' ? id : CID }
      return codeOf(next().call(`${verb}${thing}`, { ...ids, data: JSON.stringify(data) }))
    }
  const [create, update] = [put('Create'), put('Update')]
  const retrieve = async (thing: Thing, ID: string) =>
    JSON.parse((await next().call(`Retrieve${thing}`, { ID })).data || 'null')
  const created = async (thing: Thing, data: unknown, CID = ''): Promise<string> => {
    const id = uniqueName(thing)
    const code = await create(thing, id, data, CID)
    if (code !== 0) throw new Error(`Creating ${id} has failed with ${code}`)
    return id
  }
  return {
    next,
    create,
    update,
    retrieve,
    remove: (thing: Thing, ID: string) => codeOf(next().call(`Delete${thing}`, { ID })),
    newClient: () => created('Client', { name: 'Corner Shop' }),
    newProduct: (quantity: number, name = 'Pen') =>
      created('Product', { name, price: 2.5, quantity }),
    newOrder: (CID: string, units: Record<string, number>) => created('Order', lines(units), CID),
    /** For sale, and held. */
    stock: async (id: string): Promise<[number, number]> => {
      const { quantity, held } = await retrieve('Product', id)
      return [quantity, held]
    },
  }
}

export function lines(units: Record<string, number>) {
  return Object.entries(units).map(([PID, quantity]) => ({ PID, quantity }))
}
