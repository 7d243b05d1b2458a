/** The calls about the setup of sellers (rule.ts). */
import { z } from 'zod'
import { query } from '../declare.ts'
import * as field from '../fields.ts'
import { rowsIn } from '../shipping/calls.ts'
import { isSetupRequired, missingSetup } from './rule.ts'

export const setupCalls = {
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
