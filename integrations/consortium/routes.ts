/** What a buyer server serves for the consortium: partners' messages, and their pictures. */
import { createHash } from 'node:crypto'
import type { Express } from 'express'
import { unlessOutage } from '../../common/deadline.ts'
import { AppError } from '../../common/errors.ts'
import { LruMap } from '../../common/lru-map.ts'
import { stripMetadata } from '../../common/metadata/strip.ts'
import {
  isPictureHash,
  PICTURE_MAX_BYTES,
  picturePath,
  pictureTypes,
} from '../../common/pictures.ts'
import { beginWaiting } from '../../platform/http/limits.ts'
import { AddressLimiter, clientAddressOf } from '../../platform/http/rate-limit.ts'
import { declareMethods } from '../../platform/http/methods.ts'
import { requestIdOf } from '../../platform/http/request-id.ts'
import { sendPicture } from '../../roles/server/site/pictures.ts'
import { answerPartner, methodsAt } from './answer.ts'
import { clientForPartners, type HomeConfig, signedHeadersOf } from './http.ts'
import { hasAnyPartner, type Shop } from './link.ts'
import { basePath, MESSAGE_MAX_BYTES, ORDER_MAX_BYTES } from './messages.ts'
import type { RosterWatch } from './roster.ts'

const ANSWER_WITHIN_MS = 6_000

type Watch = Pick<RosterWatch, 'home' | 'known'>

/** What a buyer server adds to its HTTP application. */
export function routesForPartners(watch: Watch, shop: Shop, config: HomeConfig) {
  const isOurs = (path: string): boolean => path.startsWith(basePath)
  return {
    bodiesAt: (path: string) => (isOurs(path) ? ('signed' as const) : ('json' as const)),
    bodyLimitBytesAt(path: string): number | undefined {
      if (path.startsWith(`${basePath}/orders/`)) return ORDER_MAX_BYTES
      return isOurs(path) ? MESSAGE_MAX_BYTES : undefined
    },
    serve(app: Express): void {
      serveMessages(app, watch, shop)
      servePicturesOfPartners(app, watch, shop, config)
    },
  }
}

/** A marketplace without partners has nothing at these paths. */
function serveMessages(app: Express, watch: Watch, shop: Shop): void {
  declareMethods(app, ({ path }) => (hasAnyPartner(watch.home) ? methodsAt(path) : []))
  app.use(basePath, async (request, response, next) => {
    const home = await watch.known()
    if (!hasAnyPartner(home)) return next()
    const { method, originalUrl: target, body = '' } = request
    const methods = methodsAt(basePath + request.path)
    if (methods.length > 0 && !methods.includes(method === 'HEAD' ? 'GET' : method)) return next()
    const deadline = { atUnixMs: Date.now() + ANSWER_WITHIN_MS, requestId: requestIdOf(request) }
    const given = { method, target, headers: signedHeadersOf(request.headers), body }
    const answer = await answerPartner(home, given, {
      shop,
      deadline,
      onWait: () => beginWaiting(response),
    })
    // A proxy that packs the body must not change what was signed.
    response.set({ ...answer.headers, 'Cache-Control': 'no-store, no-transform' })
    response.type('json').end(answer.body)
  })
}

const PICTURES_KEPT = 100
/** For thumbnails, which need no more than to know that the partner has sent their picture. */
const PICTURES_NOTED = 10_000
/** So a picture that its partner has hidden or deleted is soon gone here, too. */
const PICTURE_KEPT_MS = 60_000
const PICTURES_PER_SECOND = 50
const PICTURES_BURST = 300

/** Browsers get them from us, so a partner does not see who looks. The hash vouches for them. */
function servePicturesOfPartners(app: Express, watch: Watch, shop: Shop, config: HomeConfig): void {
  // Anybody can ask for pictures. That must not use up what a partner allows our purchases.
  const { http } = clientForPartners(config, { socketsMax: 4 })
  const fetches = new AddressLimiter(PICTURES_PER_SECOND, PICTURES_BURST)
  const kept = new LruMap<string, { type: string; bytes: Buffer }>(PICTURES_KEPT)
  const noted = new LruMap<string, true>(PICTURES_NOTED)
  const fetchFrom = async (url: string, hash: string) => {
    if (fetches.take(url, performance.now()).waitMs > 0) throw new AppError('OVERLOADED')
    const limits = { maxContentLength: PICTURE_MAX_BYTES, signal: AbortSignal.timeout(3_000) }
    const found = await http
      .get<Buffer>(url + picturePath(hash), { ...limits, responseType: 'arraybuffer' })
      .catch(() => undefined)
    const type = pictureTypes.find((one) => `${found?.headers['content-type']}`.startsWith(one))
    const isRight = found && createHash('sha256').update(found.data).digest('hex') === hash
    // A partner may have stored the picture with its GPS position.
    return isRight && type ? { type, bytes: Buffer.from(stripMetadata(found.data)) } : undefined
  }
  const notFound = (): AppError =>
    new AppError('ROUTE_NOT_FOUND', { message: 'No item of a partner shows this picture' })
  /** Our own operator may have hidden its item. */
  const locate = async (partner: string, hash: string, address: string) => {
    const { partners, clock } = await watch.known()
    const urls = partners.find(({ name }) => name === partner)?.urls
    if (!urls || !isPictureHash(hash) || (await isWithheld(shop, hash, address))) throw notFound()
    return {
      urls,
      hash,
      key: `${partner}/${hash}/${Math.floor(clock.steadyMs() / PICTURE_KEPT_MS)}`,
    }
  }
  const find = async ({ urls, hash, key }: Awaited<ReturnType<typeof locate>>) => {
    let picture = kept.get(key)
    for (const url of urls) picture ??= await fetchFrom(url, hash)
    if (picture === undefined) throw notFound()
    kept.set(key, picture)
    noted.set(key, true)
    return picture
  }
  app.get(picturePath(':partner/:hash'), (request, response) => {
    const { partner, hash } = request.params as { partner: string; hash: string }
    const located = () => locate(partner, hash, clientAddressOf(request))
    return sendPicture(request, response, {
      viewer: 0,
      findOriginal: () => located().then(find),
      confirm: () => located().then(async (place) => noted.get(place.key) ?? (await find(place))),
    })
  })
}

async function isWithheld({ groups }: Shop, hash: string, address: string): Promise<boolean> {
  const context = { local: true, address }
  const wanted = { context, hash, withoutBytes: true, viewer: { isOfPartner: true } }
  const deadline = unlessOutage({ atUnixMs: Date.now() + ANSWER_WITHIN_MS })
  return (await groups[0]?.getPicture(wanted, { deadline }))?.isWithheld === true
}
