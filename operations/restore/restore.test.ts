import { expect, it } from 'vitest'
import type { RestoreTarget } from '../../replication/backup/service.ts'
import { stateVersion as present } from '../../replication/state-machine/versions.ts'
import type { Header } from '../backup/file.ts'
import { requireFit } from './restore.ts'

const itemsWith = (column: string) => [{ name: 'items', columns: [{ name: column, type: 'text' }] }]

function fitting(backup: Partial<Header>, target: Partial<RestoreTarget> = {}): () => void {
  const header = { currency: 'USD', tables: { products: itemsWith('picture') }, ...backup }
  const here = { stateVersion: present, currency: 'USD', tables: itemsWith('pictures'), ...target }
  return () => requireFit(header as Header, 'products', here as RestoreTarget)
}

it('the backup of each release fits, whatever its tables are', () => {
  for (const stateVersion of [9, 14, 20]) expect(fitting({ stateVersion })).not.toThrow()
})

it.each([8, 10, 23])('one of version %i is refused, with the way out', (stateVersion) => {
  expect(fitting({ stateVersion })).toThrow(
    `The backup is of version ${stateVersion} of the data, which no release of Agora had. Nothing \
was restored. Restore it with the build that has made it, and then upgrade that marketplace.`,
  )
})

it('a newer backup is refused in one sentence', () => {
  expect(fitting({ stateVersion: present + 1 })).toThrow(
    `version ${present + 1} of the data, so it needs a newer Agora than this one of version ${present}.`,
  )
})

it('one of the same version must have the same tables, and each group has its own version', () => {
  expect(fitting({ stateVersion: present })).toThrow('has other tables')
  expect(fitting({ stateVersion: present }, { tables: itemsWith('picture') })).not.toThrow()
  expect(fitting({ stateVersion: present, stateVersions: { products: 20 } })).not.toThrow()
})

it('prices with other decimals do not fit', () => {
  const backup = { stateVersion: 9, currency: 'HUF', currencyDecimals: 0 }
  expect(fitting(backup, { currency: 'HUF', currencyDecimals: 0 })).not.toThrow()
  expect(fitting(backup, { currency: 'HUF', currencyDecimals: 2 })).toThrow('CURRENCY_DECIMALS=0')
})

it('a marketplace that runs an earlier release takes none', () => {
  expect(fitting({ stateVersion: 9 }, { stateVersion: 20 })).toThrow('runs another Agora')
})

it('a group that is being upgraded, or has another currency, takes none', () => {
  expect(fitting({ stateVersion: 9 }, { isUpgrading: true })).toThrow('is being upgraded')
  expect(fitting({ stateVersion: 9 }, { currency: 'EUR' })).toThrow('CURRENCY=USD')
})
