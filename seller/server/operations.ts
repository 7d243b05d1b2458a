/**
 * Serves all REST operations for sellers. They validate requests, call the groups and build
 * responses. The groups decide everything that depends on stored data.
 */
import type { Api } from '../../platform/http/api.ts'
import { addOperations, roleServer } from '../../roles/server/add-operations.ts'
import { sellerFiles } from '../operations/all.ts'
import { dataParts } from './my-data.ts'
import type { SellerOptions, SellerServer } from './options.ts'

export function addSellerOperations(api: Api, options: SellerOptions): void {
  const server: SellerServer = { ...roleServer(options), dataParts: dataParts(options) }
  addOperations(api, server, sellerFiles)
}
