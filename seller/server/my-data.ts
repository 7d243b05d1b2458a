/** The download of all that the marketplace keeps about a seller. */
import type { Api } from '../../platform/http/api.ts'
import type { SellerOptions } from './options.ts'

export function addMyData(_api: Api, _options: SellerOptions): void {}
