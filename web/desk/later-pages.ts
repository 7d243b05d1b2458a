/** The pages that need a chart or the rules of the servers. They are a script of their own. */
export { EditItemPage } from './item/edit-page.tsx'
export { NewItemPage } from './item/new-page.tsx'
export { BalancePage } from './money/balance-page.tsx'
export { DetailsPage } from './money/details-page.tsx'
export { OrderReceiptPage } from './money/receipt-page.tsx'
export { ShopPage } from './shop/page.tsx'
