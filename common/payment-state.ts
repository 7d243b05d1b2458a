/** Who takes a marketplace's payments. */

export const paymentProviders = ['mock', 'stripe', 'none'] as const
export type PaymentProvider = (typeof paymentProviders)[number]
