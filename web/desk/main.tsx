/** The seller's desk. A new page needs a line in `pages`; with `link`, it is in the header, too. */
import { FileUp, Package, ReceiptText, Store } from 'lucide-preact'
import { AccountMenu, NeedsAccount } from '../kit/account.tsx'
import { type SitePage, startSite } from '../kit/frame.tsx'
import { ImportPage, useDroppedFiles } from './import.tsx'
import { EditItemPage } from './item/edit-page.tsx'
import { NewItemPage } from './item/new-page.tsx'
import { ItemsPage } from './items.tsx'
import { SalesPage } from './sales.tsx'
import { session } from './seller.ts'
import { StoresPage } from './stores/stores.tsx'
import './desk.css'
import './item/item.css'

const reason =
  'Log in to put items up and to see your sales as they happen. Sellers have accounts of their own.'

const forSellers = (Page: SitePage['page']) => (props: { readonly id: string }) => (
  <NeedsAccount session={session} title="Seller’s desk" reason={reason}>
    <Page {...props} />
  </NeedsAccount>
)

const pages: readonly SitePage[] = [
  { path: '/', page: forSellers(ItemsPage), link: { text: 'Items', icon: Package } },
  { path: '/items/new', page: forSellers(NewItemPage) },
  { path: '/items/:id', page: forSellers(EditItemPage) },
  { path: '/sales', page: forSellers(SalesPage), link: { text: 'Sales', icon: ReceiptText } },
  { path: '/stores', page: forSellers(StoresPage), link: { text: 'Stores', icon: Store } },
  { path: '/import', page: forSellers(ImportPage), link: { text: 'Import', icon: FileUp } },
]

function HeaderEnd() {
  useDroppedFiles()
  return <AccountMenu session={session} />
}

startSite({ name: 'Seller’s desk', pages, end: <HeaderEnd /> })
