/** The name of the file with a seller's orders. Servers and pages both give it. */
export const ordersFileName = (isPlain: boolean): string =>
  isPlain ? 'orders-for-labels.csv' : 'orders-to-ship.csv'
