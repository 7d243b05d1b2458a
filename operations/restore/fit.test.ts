import { expect, it } from 'vitest'
import type { RestoreTarget } from '../../replication/backup/service.ts'
import type { Header } from '../backup/file.ts'
import { requireFit } from './fit.ts'

const itemsWith = (column: string) => [{ name: 'items', columns: [{ name: column, type: 'text' }] }]

function fitting(backup: Partial<Header>, target: Partial<RestoreTarget> = {}): () => void {
  const header = { currency: 'USD', tables: { products: itemsWith('picture') }, ...backup }
  const here = { stateVersion: 12, currency: 'USD', tables: itemsWith('pictures'), ...target }
  return () => requireFit(header as Header, 'products', here as RestoreTarget)
}

it('a backup of any older version from 9 on fits, whatever its tables are', () => {
  for (const stateVersion of [9, 10, 11]) expect(fitting({ stateVersion })).not.toThrow()
  expect(fitting({ stateVersion: 8 })).toThrow('the version of Agora that has made it')
})

it('a newer backup is refused in one sentence', () => {
  expect(fitting({ stateVersion: 13 })).toThrow(
    /^The backup is of version 13 of the data, so it needs a newer Agora than this marketplace of version 12\.$/,
  )
})

it('one of the same version must have the same tables, and each group has its own version', () => {
  expect(fitting({ stateVersion: 12 })).toThrow('has other tables')
  expect(fitting({ stateVersion: 12 }, { tables: itemsWith('picture') })).not.toThrow()
  expect(fitting({ stateVersion: 12, stateVersions: { products: 11 } })).not.toThrow()
})

it('prices with other decimals do not fit', () => {
  const backup = { stateVersion: 9, currency: 'HUF', currencyDecimals: 0 }
  expect(fitting(backup, { currency: 'HUF', currencyDecimals: 0 })).not.toThrow()
  expect(fitting(backup, { currency: 'HUF', currencyDecimals: 2 })).toThrow('CURRENCY_DECIMALS=0')
})

it('a marketplace that cannot leave a gap takes none', () => {
  expect(fitting({ stateVersion: 9 }, { stateVersion: 10 })).toThrow('runs an older Agora')
})

it('a group that is being upgraded, or has another currency, takes none', () => {
  expect(fitting({ stateVersion: 9 }, { isUpgrading: true })).toThrow('is being upgraded')
  expect(fitting({ stateVersion: 9 }, { currency: 'EUR' })).toThrow('CURRENCY=USD')
})
