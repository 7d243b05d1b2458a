import { describe } from 'vitest'
import { testFaultsAt } from '../../purchases/owners/moments.ts'

describe('purchases with several owners', () => testFaultsAt((all) => all))
