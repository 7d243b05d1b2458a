/** The calls about the setup of sellers (sellers/setup.ts). */
import { z } from 'zod'
import { succeed } from '../../common/errors.ts'
import { onlyOperator } from '../../replication/replica/declarations.ts'
import { command, query, rowsIn } from '../declare.ts'
import * as field from '../fields.ts'
import { isSetupRequired, missingSetup } from '../sellers/setup.ts'
import { putSetupRule } from './review.ts'

export const setupCalls = {
  setSetupRule: command('setSetupRule', {
    callers: onlyOperator,
    route: 'chosen',
    shape: z.object({ isRequired: z.boolean() }),
    async apply({ isRequired }, tables) {
      await putSetupRule(isRequired, tables)
      return succeed({})
    },
    reply: () => ({}),
  }),

  getSetup: query({
    callers: ['sellers'],
    route: 'seller',
    shape: z.object({ sellerId: field.sellerId }),
    async answer({ sellerId }, source) {
      const rows = rowsIn(source)
      return {
        isRequired: await isSetupRequired(rows),
        missing: await missingSetup(sellerId, rows),
      }
    },
  }),
}
