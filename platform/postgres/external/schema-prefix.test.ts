import { expect, it } from 'vitest'
import { withSchemaPrefix } from './schema-prefix.ts'

// Each ^ marks where the prefix belongs.
it.each([
  'SELECT state, t.state FROM ^state.trades t JOIN ^replica.position ON ^state."items".state = 1',
  'CREATE SCHEMA IF NOT EXISTS ^state; DROP SCHEMA ^replica CASCADE',
  `SELECT to_regclass('^replica.version'), to_regnamespace('^state'), '^state'::regnamespace`,
  `UPDATE ^state.items SET name = 'state.items', note = 'it''s state.x', kind = 'state'`,
  `-- a seller's state.items\nCREATE TABLE ^state.items (real_state text, state text)`,
  'DO $$ BEGIN ALTER TABLE ^state.items RENAME COLUMN status TO state; END $$',
])('prefixes only the names of schemas in %s', (marked) => {
  expect(withSchemaPrefix(marked.replaceAll('^', ''), 'p_')).toBe(marked.replaceAll('^', 'p_'))
})
