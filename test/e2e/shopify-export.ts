/** A made-up shop, in the layout of Shopify's export. */
export function shopifyExport(pictures = 'https://shop.example'): string {
  return `Handle,Title,Body (HTML),Vendor,Type,Tags,Published,Option1 Name,Option1 Value,Variant SKU,Variant Inventory Qty,Variant Price,Variant Barcode,Image Src,Image Position,Status
harbour-shirt,Harbour Shirt in Washed Linen with Horn Buttons,"<p>Woven by the sea.</p>
<p>Soft &amp; cool.</p>",Quay Goods,Clothing,"linen, summer shirt",true,Size,S,HS-S,4,48.00,4006381333931,${pictures}/front.png?v=1,1,active
harbour-shirt,,,,,,,,M,HS-M,10,48.00,,${pictures}/back.png,2,
harbour-shirt,,,,,,,,L,HS-L,0,52.00,,,,
rope-mat,Rope Mat,<p>Knotted by hand.</p>,Quay Goods,Mats,,true,Title,Default Title,,2,19.50,,,,active
winter-cap,Winter Cap,,Quay Goods,Clothing,,false,Title,Default Title,WC,5,15.00,,,,draft
`
}
