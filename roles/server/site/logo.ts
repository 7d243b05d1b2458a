/** `GET /logos/{hash}`: the marketplace's logo. It needs no token, because an <img> sends none. */
import type { Express } from 'express'
import { z } from 'zod'
import { AppError } from '../../../common/errors.ts'
import { isPictureHash } from '../../../common/pictures.ts'
import { route } from '../../../platform/http/route.ts'
import type { Customers } from '../groups.ts'
import { logoPath } from '../settings.ts'
import { pictureHeaders } from './pictures.ts'

export function serveLogo(app: Express, customers: Pick<Customers, 'getLogo'>): void {
  const params = z.object({ hash: z.string() })
  app.get(
    logoPath(':hash'),
    route({ params }, async ({ response, params: { hash }, deadline }) => {
      if (!isPictureHash(hash)) throw new AppError('PAGE_NOT_FOUND')
      const find = (local: boolean) => customers.getLogo({ context: { local }, hash }, { deadline })
      // A logo never changes. So a replica that has it need not ask its group.
      const logo = await find(true).catch((error: unknown) => {
        if (error instanceof AppError && error.code === 'PAGE_NOT_FOUND') return find(false)
        throw error
      })
      response.set(pictureHeaders).type(logo.type).send(logo.bytes)
      return {}
    }),
  )
}
