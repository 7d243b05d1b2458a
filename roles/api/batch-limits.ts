/**
 * The size of a batch of items. A batch is one command, and each replica applies it in one go: this
 * many items keep other writes waiting for some hundredths of a second.
 */
export const batchLimits = {
  items: 500,
  bytes: 128 * 1024,
} as const
