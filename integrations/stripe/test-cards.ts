/** Cards that work with a test-mode key (docs.stripe.com/testing), with any future date and code. */
export const testCards = {
  accepted: '4242424242424242',
  declined: '4000000000000002',
  /** A refund succeeds at first, and fails a little later. */
  failingRefunds: '4000000000005126',
  /** The charge is disputed as fraud. */
  disputed: '4000000000000259',
} as const
