/** All clients have one address, so limits by address are off. */
export const generousLimits = {
  RATE_LIMIT_ACCOUNTS: '0',
  RATE_LIMIT_FAILED_LOGINS: '0',
  RATE_LIMIT_FAILED_PURCHASES: '0',
  IDEMPOTENCY_KEYS_PER_DAY: '0',
  RATE_LIMIT_PER_SECOND: '0',
} as const
