/**
 * `GET /pictures/{hash}`: an item's picture, or with `?w400` a thumbnail of it. It needs no token,
 * because an <img> sends none. The picture of a hidden item needs that of its seller or an operator.
 */
import type { Express, Request, Response } from 'express'
import { z } from 'zod'
import type { RequestDeadline } from '../../../common/deadline.ts'
import { AppError } from '../../../common/errors.ts'
import {
  isPictureHash,
  picturePath,
  type ThumbnailSide,
  thumbnailSides,
} from '../../../common/pictures.ts'
import { beginWaiting } from '../../../platform/http/limits.ts'
import { clientAddressOf } from '../../../platform/http/rate-limit.ts'
import { invalid, route } from '../../../platform/http/route.ts'
import type { Products } from '../groups.ts'
import type { Picture } from './make-thumbnail.ts'
import { isNotFound, type ThumbnailRequest, Thumbnails } from './thumbnails.ts'

/**
 * A browser keeps for a day what it has shown anyway. A cache that serves others asks again after a
 * minute, because the operator may have hidden the picture.
 */
const forEverybody = 'public, max-age=86400, s-maxage=60, immutable'

const pictureHeaders = {
  // Pages go on at another server, which is another origin.
  'Cross-Origin-Resource-Policy': 'cross-origin',
  // A page learns from its pictures how slow its line is.
  'Timing-Allow-Origin': '*',
  // Strangers have made these files. Opened in a window of their own, they can do nothing.
  'Content-Security-Policy': "default-src 'none'; sandbox",
}

/** The id of a seller who is logged in, 0 for the public, or an operator. */
export type Viewer = number | 'operator'

/** Rejects if the token of the request is not valid. */
export type FindViewer = (request: Request, deadline: RequestDeadline) => Promise<Viewer>

/**
 * Calls `send` for the public. If that finds nothing and the request has a token, it calls it again
 * for whose that is. So a token that has expired keeps nobody from a public picture.
 */
export async function sendToViewer(
  { request, deadline }: { readonly request: Request; readonly deadline: RequestDeadline },
  findViewer: FindViewer | undefined,
  send: (viewer: Viewer) => Promise<void>,
): Promise<void> {
  try {
    await send(0)
  } catch (error) {
    const hasToken = /^bearer /i.test(request.get('Authorization') ?? '')
    if (!(isNotFound(error) && hasToken && findViewer)) throw error
    await send(await findViewer(request, deadline))
  }
}

export function servePictures(
  app: Express,
  products: Pick<Products, 'getPicture'>,
  findViewer?: FindViewer,
): void {
  const params = z.object({ hash: z.string() })
  app.get(
    picturePath(':hash'),
    route({ params }, async ({ request, response, params: { hash }, deadline }) => {
      const address = clientAddressOf(request)
      async function find(viewer: Viewer, withoutBytes: boolean): Promise<Picture> {
        const limited = viewer !== 'operator' && { viewer: { sellerId: viewer } }
        const ask = async (local: boolean) => {
          const wanted = { context: { local, address }, hash, withoutBytes, ...limited }
          return (await products.getPicture(wanted, { deadline })).picture
        }
        // A replica that shows it need not ask its group: it hears of a decision within moments.
        const picture = isPictureHash(hash) ? ((await ask(true)) ?? (await ask(false))) : null
        if (picture !== null) return picture
        throw new AppError('ROUTE_NOT_FOUND', { message: 'No item shows this picture' })
      }
      await sendToViewer({ request, deadline }, findViewer, (viewer) =>
        sendPicture(request, response, {
          viewer,
          findOriginal: () => find(viewer, false),
          confirm: () => find(viewer, true),
        }),
      )
      return {}
    }),
  )
}

/** One for each server, so that its own pictures and those of partners share the bounds. */
const thumbnailsOfApps = new WeakMap<object, Thumbnails>()

type Source = Pick<ThumbnailRequest, 'findOriginal' | 'confirm'> & { readonly viewer: Viewer }

/** Sends the picture, or the thumbnail that the request names. Throws INVALID_ARGUMENT. */
export async function sendPicture(
  request: Request,
  response: Response,
  { viewer, findOriginal, confirm }: Source,
): Promise<void> {
  const side = sideAskedFor(request)
  const thumbnails = thumbnailsOfApps.getOrInsertComputed(request.app, () => new Thumbnails())
  const { picture, isSubstitute } =
    side === undefined
      ? { picture: await findOriginal(), isSubstitute: false }
      : await thumbnails.get({
          // Not the path itself, which has many spellings.
          name: JSON.stringify([request.params, viewer]),
          side,
          address: clientAddressOf(request),
          findOriginal,
          confirm,
          onWait: () => beginWaiting(response),
        })
  sendBytes(response, picture, viewer === 0 && !isSubstitute)
}

export function sendBytes(response: Response, { type, bytes }: Picture, mayBeKept: boolean): void {
  response.set(pictureHeaders).set('Cache-Control', mayBeKept ? forEverybody : 'no-store')
  // A URL always has the same picture, so a cache that asks again gets a 304.
  if (mayBeKept) response.set('ETag', 'W/"picture"')
  response.type(type).send(bytes)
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
