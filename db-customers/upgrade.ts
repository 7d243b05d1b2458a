/**
 * What each data version has changed in the customers group. How to add to it:
 * "Changing what is stored" in CONTRIBUTING.md.
 */
import { isPlain } from '../common/orders/refunds.ts'
import { withEarlierDecision } from '../platform/rpc/refund-decision.ts'
import type { Migration, Translation } from '../replication/state-machine/application.ts'
import type { CustomersCommand } from './calls.ts'

export const migrations: readonly Migration[] = [
  {
    to: 2,
    // Where sessions were started, for the list of sessions.
    sql: `
      ALTER TABLE state.sessions
        ADD COLUMN started_at_ms bigint NOT NULL DEFAULT 0,
        ADD COLUMN address text COLLATE "C" NOT NULL DEFAULT '',
        ADD COLUMN program text COLLATE "C" NOT NULL DEFAULT '',
        ADD COLUMN id text COLLATE "C" NOT NULL
          GENERATED ALWAYS AS (left(encode(sha256(decode(token_hash, 'hex')), 'hex'), 16)) STORED;
      ALTER TABLE state.sessions
        ALTER COLUMN started_at_ms DROP DEFAULT,
        ALTER COLUMN address DROP DEFAULT,
        ALTER COLUMN program DROP DEFAULT`,
  },
  {
    to: 7,
    // Buyers have a tier. Purchases are screened, and may wait in the queue.
    sql: `
      ALTER TABLE state.accounts ADD COLUMN tier text COLLATE "C" NOT NULL DEFAULT 'standard';
      ALTER TABLE state.accounts ALTER COLUMN tier DROP DEFAULT;
      ALTER TABLE state.purchases
        ADD COLUMN facts text COLLATE "C",
        ADD COLUMN screening jsonb,
        ADD COLUMN ticket jsonb,
        ADD COLUMN bought_together jsonb`,
  },
  {
    to: 8,
    // A refund can have a reason. Data from before version 7 gets the table only after this.
    sql: 'ALTER TABLE IF EXISTS state.refunds ADD COLUMN reason text COLLATE "C"',
  },
  {
    to: 11,
    // Carts can be merged with the saved cart, and a refund says why it has failed.
    sql: `
      ALTER TABLE state.carts ADD COLUMN base jsonb;
      ALTER TABLE IF EXISTS state.refunds ADD COLUMN failure text COLLATE "C"`,
  },
  {
    to: 12,
    // Purchases can have a delivery, and postage.
    sql: `
      ALTER TABLE state.carts ADD COLUMN delivery jsonb;
      ALTER TABLE state.purchases ADD COLUMN delivery jsonb, ADD COLUMN postage jsonb;
      ALTER TABLE IF EXISTS state.refunds ADD COLUMN postage jsonb`,
  },
  {
    to: 13,
    // Accounts can be suspended and deleted. The sales of each hour are added up.
    sql: `
      ALTER TABLE state.accounts ADD COLUMN standing jsonb, ADD COLUMN deletion text COLLATE "C";
      CREATE TABLE state.sales_by_hour (
        start_ms bigint PRIMARY KEY,
        purchases bigint NOT NULL,
        amount bigint NOT NULL,
        refunded bigint NOT NULL
      );
      INSERT INTO state.sales_by_hour
        SELECT stepped_at_ms - stepped_at_ms % 3600000, count(*),
          least(sum((total ->> 'amount')::bigint), 9007199254740991), 0
        FROM state.purchases WHERE state = 'completed' GROUP BY 1;
      DO $$ BEGIN
        IF to_regclass('state.refunds') IS NOT NULL THEN
          INSERT INTO state.sales_by_hour
            SELECT opened_at_ms - opened_at_ms % 3600000, 0, 0,
              least(sum((total ->> 'amount')::bigint), 9007199254740991)
            FROM state.refunds WHERE state = 'completed' GROUP BY 1
          ON CONFLICT (start_ms) DO UPDATE SET refunded = excluded.refunded;
        END IF;
      END $$`,
  },
  {
    to: 14,
    // Purchases can be paid on a provider's page.
    sql: `
      ALTER TABLE state.purchases ADD COLUMN checkout jsonb;
      ALTER TABLE IF EXISTS state.refunds ADD COLUMN checkout_id text COLLATE "C"`,
  },
  {
    to: 16,
    // A refund keeps what its order has decided.
    sql: 'ALTER TABLE IF EXISTS state.refunds ADD COLUMN decision jsonb',
  },
  {
    to: 19,
    // The operator can require shipping terms and legal details.
    sql: 'ALTER TABLE IF EXISTS state.settings ADD COLUMN sellers_need_setup boolean',
  },
  {
    to: 20,
    // The front page is the operator's.
    sql: 'ALTER TABLE IF EXISTS state.settings ADD COLUMN front_page jsonb',
  },
  {
    to: 23,
    // A purchase can have an e-mail address, the name of who collects, and a note for each seller.
    // A reset through an unconfirmed address hides the personal details that were given before.
    sql: `
      ALTER TABLE IF EXISTS state.notes ADD COLUMN details jsonb;
      ALTER TABLE state.accounts ADD COLUMN hidden jsonb`,
  },
]

/** Only for new fields. A new command needs none: its `since` keeps it from older replicas. */
export const translations: readonly Translation<CustomersCommand>[] = [
  {
    from: 9,
    // The lines of a purchase say which partner sells them.
    back(command) {
      if (command.type !== 'advancePurchase') return command
      return { ...command, lines: command.lines.map(({ soldBy: _, ...line }) => line) }
    },
  },
  {
    from: 10,
    // Carts know how often an item had been renamed.
    back(command) {
      if (command.type === 'addToCart' && command.renames) return undefined
      if (command.type !== 'acceptCartPrices') return command
      return command.prices.some(({ renames }) => renames) ? undefined : command
    },
  },
  {
    from: 11,
    // Copies of the saved cart know of each other, and refunds say why they have failed. Logins,
    // purchases and refunds cannot wait for that.
    back(command) {
      switch (command.type) {
        case 'createSession': {
          const { hasBase: _, ...older } = command
          return older
        }
        case 'openPurchase': {
          const { inAdditionTo: _, ...older } = command
          return older
        }
        case 'advanceRefund': {
          const { failure: _, ...older } = command
          return older
        }
        case 'mergeCart':
          // This changes nothing, and its answer says that the cart is not saved.
          return { type: 'acceptCartPrices', tokenHash: command.tokenHash, prices: [] }
        default:
          return command
      }
    },
  },
  {
    from: 13,
    // A refund can be exact, or one that was lost. Without that, it covers what is left.
    back(command) {
      if (command.type !== 'openRefund') return command
      const { isExact: _, isLost: __, ...older } = command
      return older
    },
  },
  {
    from: 14,
    // A purchase with a payment page waits for its payment, and is queued without an authorization.
    back(command) {
      if (command.type !== 'advancePurchase') return command
      const { to, authorizationId } = command
      return to === 'unpaid' || (to === 'queued' && authorizationId === '') ? undefined : command
    },
  },
  {
    from: 16,
    // Refunds have a decision, and purchases a note. A purchase cannot wait for that.
    back(command) {
      switch (command.type) {
        case 'openRefund':
          return isPlain(command.decision) ? { ...command, decision: undefined } : undefined
        case 'openPurchase':
        case 'openHostedPurchase':
          return { ...command, note: undefined }
        default:
          return command
      }
    },
  },
  {
    from: 22,
    // A refund says what it takes from each line, and may be a reversal.
    back(command) {
      if (command.type !== 'openRefund') return command
      return command.decision?.kind === 'reversal' ? undefined : withEarlierDecision(command)
    },
  },
  {
    from: 23,
    // A purchase does not wait for the sake of a name or an e-mail address, but no note may be lost.
    back(command) {
      if (command.type !== 'openPurchase' && command.type !== 'openHostedPurchase') return command
      if (command.details === undefined) return command
      return command.details.notes.length > 0 ? undefined : { ...command, details: undefined }
    },
  },
]
