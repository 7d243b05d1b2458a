/** The download of all that the marketplace keeps about a buyer. */
import type { Api } from '../../platform/http/api.ts'
import type { BuyerOptions } from './options.ts'

export function addMyData(_api: Api, _options: BuyerOptions): void {}
