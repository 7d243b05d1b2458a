/**
 * `GET /logos/{hash}`: the logo of the marketplace or of a shop. It needs no token, because an <img>
 * sends none. That of a suspended seller needs her own, or an operator's.
 */
import type { Express } from 'express'
import { z } from 'zod'
import { AppError } from '../../../common/errors.ts'
import { isPictureHash } from '../../../common/pictures.ts'
import { route } from '../../../platform/http/route.ts'
import type { Customers } from '../groups.ts'
import { logoPath } from '../settings.ts'
import { type FindViewer, sendBytes, sendToViewer } from './pictures.ts'

export function serveLogo(
  app: Express,
  customers: Pick<Customers, 'getLogo'>,
  findViewer?: FindViewer,
): void {
  const params = z.object({ hash: z.string() })
  app.get(
    logoPath(':hash'),
    route({ params }, async ({ request, response, params: { hash }, deadline }) => {
      if (!isPictureHash(hash)) throw new AppError('PAGE_NOT_FOUND')
      await sendToViewer({ request, deadline }, findViewer, async (viewer) => {
        const wanted = { hash, ...(viewer !== 'operator' && { viewerId: viewer }) }
        const find = (local: boolean) =>
          customers.getLogo({ context: { local }, ...wanted }, { deadline })
        // A replica that shows it need not ask its group: it hears of a decision within moments.
        const logo = await find(true).catch((error: unknown) => {
          if (error instanceof AppError && error.code === 'PAGE_NOT_FOUND') return find(false)
          throw error
        })
        sendBytes(response, logo, viewer === 0)
      })
      return {}
    }),
  )
}
