/**
 * The size of a batch of items. A batch is one command, and each replica applies it in one go: this
 * many items keep other writes waiting for some hundredths of a second.
 */
export const batchLimits = {
  path: '/v1/items/batch',
  removalPath: '/v1/items/removals',
  editsPath: '/v1/items/edits',
  items: 500,
  bytes: 128 * 1024,
} as const
