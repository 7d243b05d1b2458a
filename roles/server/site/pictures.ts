/** `GET /pictures/{hash}`: an item's picture. It needs no token, because an <img> sends none. */
import type { Express } from 'express'
import { z } from 'zod'
import { AppError } from '../../../common/errors.ts'
import { isPictureHash, picturePath } from '../../../common/pictures.ts'
import { cachedForEver } from '../../../platform/http/pages/pages.ts'
import { clientAddressOf } from '../../../platform/http/rate-limit.ts'
import { route } from '../../../platform/http/route.ts'
import type { Products } from '../groups.ts'

export const pictureHeaders = {
  'Cache-Control': cachedForEver,
  // Pages go on at another server, which is another origin.
  'Cross-Origin-Resource-Policy': 'cross-origin',
  // Strangers have made these files. Opened in a window of their own, they can do nothing.
  'Content-Security-Policy': "default-src 'none'; sandbox",
}

export function servePictures(app: Express, products: Pick<Products, 'getPicture'>): void {
  const params = z.object({ hash: z.string() })
  app.get(
    picturePath(':hash'),
    route({ params }, async ({ request, response, params: { hash }, deadline }) => {
      const address = clientAddressOf(request)
      const find = async (local: boolean) =>
        (await products.getPicture({ context: { local, address }, hash }, { deadline })).picture
      // A picture never changes. So a replica that has it need not ask its group.
      const picture = isPictureHash(hash) ? ((await find(true)) ?? (await find(false))) : null
      if (picture === null) {
        throw new AppError('ROUTE_NOT_FOUND', { message: 'No item has this picture' })
      }
      response.set(pictureHeaders).type(picture.type).send(picture.bytes)
      return {}
    }),
  )
}
