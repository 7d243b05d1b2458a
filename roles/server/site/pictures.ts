/**
 * `GET /pictures/{hash}`: an item's picture, or with `?w400` a thumbnail of it. It needs no token,
 * because an <img> sends none.
 */
import type { Express, Request, Response } from 'express'
import { z } from 'zod'
import { AppError } from '../../../common/errors.ts'
import {
  isPictureHash,
  picturePath,
  type ThumbnailSide,
  thumbnailSides,
} from '../../../common/pictures.ts'
import { beginWaiting } from '../../../platform/http/limits.ts'
import { cachedForEver } from '../../../platform/http/pages/pages.ts'
import { clientAddressOf } from '../../../platform/http/rate-limit.ts'
import { invalid, route } from '../../../platform/http/route.ts'
import type { Products } from '../groups.ts'
import type { Picture } from './make-thumbnail.ts'
import { type ThumbnailRequest, Thumbnails } from './thumbnails.ts'

export const pictureHeaders = {
  'Cache-Control': cachedForEver,
  // Pages go on at another server, which is another origin.
  'Cross-Origin-Resource-Policy': 'cross-origin',
  // A page learns from its pictures how slow its line is.
  'Timing-Allow-Origin': '*',
  // Strangers have made these files. Opened in a window of their own, they can do nothing.
  'Content-Security-Policy': "default-src 'none'; sandbox",
}

export function servePictures(app: Express, products: Pick<Products, 'getPicture'>): void {
  const params = z.object({ hash: z.string() })
  app.get(
    picturePath(':hash'),
    route({ params }, async ({ request, response, params: { hash }, deadline }) => {
      const address = clientAddressOf(request)
      async function find(withoutBytes: boolean): Promise<Picture> {
        const ask = async (local: boolean) => {
          const wanted = { context: { local, address }, hash, withoutBytes }
          return (await products.getPicture(wanted, { deadline })).picture
        }
        // A picture never changes. So a replica that has it need not ask its group.
        const picture = isPictureHash(hash) ? ((await ask(true)) ?? (await ask(false))) : null
        if (picture !== null) return picture
        throw new AppError('ROUTE_NOT_FOUND', { message: 'No item has this picture' })
      }
      await sendPicture(
        request,
        response,
        () => find(false),
        () => find(true),
      )
      return {}
    }),
  )
}

/** One for each server, so that its own pictures and those of partners share the bounds. */
const thumbnailsOfApps = new WeakMap<object, Thumbnails>()

/** Sends the picture, or the thumbnail that the request names. Throws INVALID_ARGUMENT. */
export async function sendPicture(
  request: Request,
  response: Response,
  findOriginal: ThumbnailRequest['findOriginal'],
  confirm: ThumbnailRequest['confirm'] = findOriginal,
): Promise<void> {
  const side = sideAskedFor(request)
  const thumbnails = thumbnailsOfApps.get(request.app) ?? new Thumbnails()
  thumbnailsOfApps.set(request.app, thumbnails)
  const { picture, isSubstitute } =
    side === undefined
      ? { picture: await findOriginal(), isSubstitute: false }
      : await thumbnails.get({
          // Not the path itself, which has many spellings.
          name: JSON.stringify(request.params),
          side,
          address: clientAddressOf(request),
          findOriginal,
          confirm,
          onWait: () => beginWaiting(response),
        })
  response.set(pictureHeaders)
  if (isSubstitute) response.set('Cache-Control', 'no-store')
  response.type(picture.type).send(picture.bytes)
}

/** Reads what thumbnailUrl() writes. */
function sideAskedFor({ query }: Request): ThumbnailSide | undefined {
  const names = Object.keys(query).filter((name) => /^w\d*$/.test(name))
  if (names.length === 0) return undefined
  const side = thumbnailSides.find((one) => `w${one}` === names.join())
  if (side !== undefined) return side
  const known = thumbnailSides.map((one) => `?w${one}`).join(', ')
  throw invalid([{ path: names.join(), message: `is no size of thumbnails. Use one of ${known}` }])
}
