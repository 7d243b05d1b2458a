/** The gRPC service for the portals: the command or query for each call. */
import { z } from 'zod'
import { partnerIdProblem } from '../../common/ids.ts'
import {
  findRows,
  type ReadSource,
  selectRows,
} from '../../platform/postgres/tables/committed-rows.ts'
import type { TableSession } from '../../platform/postgres/tables/tables.ts'
import type { RpcService } from '../../platform/rpc/authorization.ts'
import { readCall, writeCall } from '../../replication/replica/calls.ts'
import type { ServiceContext } from '../../replication/replica/plan.ts'
import { partnersDefinition } from '../api.ts'
import type { ProductsCommand } from '../calls.ts'
import { showClient, showItem, showOrder } from '../feed.ts'
import * as commands from './commands.ts'
import { findProduct } from './products.ts'
import { bookmarks, clients, type OrderRow, orders } from './tables.ts'

/** An order has up to 100 lines, and a gRPC message at most 4 MiB. */
const ordersSql = 'SELECT * FROM state.orders WHERE client_id = $1 AND id > $2 ORDER BY id LIMIT 25'

type Rows = Pick<TableSession, 'get'>

export function partnersService(
  context: ServiceContext<ProductsCommand>,
  currency: string,
): RpcService {
  const write = (shape: z.ZodType<ProductsCommand>) =>
    writeCall(context, shape, (value: object) => value)
  const byId = <Row>(
    find: (id: string, rows: Rows) => Promise<Row | undefined>,
    show: (row: Row, currency: string) => object | undefined,
  ) =>
    readCall(context, z.object({ id: z.string() }), async (source, { id }) => {
      const row = partnerIdProblem(id) === undefined ? await find(id, rowsOf(source)) : undefined
      const shown = row && show(row, currency)
      return { json: shown ? [JSON.stringify(shown)] : [] }
    })

  const implementation = {
    PutClient: write(commands.putClient),
    PutProduct: write(commands.putProduct),
    PutOrder: write(commands.putOrder),
    DeleteClient: write(commands.deleteClient),
    DeleteProduct: write(commands.deleteProduct),
    DeleteOrder: write(commands.deleteOrder),

    GetClient: byId((id, rows) => rows.get(clients, { id }), showClient),
    GetProduct: byId(findProduct, showItem),
    GetOrder: byId((id, rows) => rows.get(orders, { id }), showOrder),
    ListOrders: readCall(
      context,
      z.object({ clientId: commands.partnerId, afterId: commands.label }),
      async ({ pool }, { clientId, afterId }) => {
        const found = await selectRows<OrderRow>(pool, 'orders', ordersSql, [clientId, afterId])
        return { json: found.map((order) => JSON.stringify(showOrder(order, currency))) }
      },
    ),

    PutBookmark: write(commands.putBookmark),
    GetBookmarks: readCall(
      context,
      z.object({ names: z.array(commands.label).max(100) }),
      async (source, { names }) => {
        const keys = names.map((name) => ({ name }))
        return {
          cursors: (await findRows(source, bookmarks, keys)).map((row) => row?.cursor ?? ''),
        }
      },
    ),
  }
  return { definition: partnersDefinition(), implementation, callers: ['partners'] }
}

function rowsOf(source: ReadSource): Rows {
  return { get: async (table, key) => (await findRows(source, table, [key]))[0] }
}
