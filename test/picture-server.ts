/** Pictures, and a server on loopback that has them, as the old shop of a seller would. */
import { createHash } from 'node:crypto'
import { createServer, type IncomingMessage } from 'node:http'
import sharp from 'sharp'
import { stripMetadata } from '../common/metadata/strip.ts'
import { picturePath } from '../common/pictures.ts'
import { operatorCluster } from '../operations/cluster/cluster.ts'
import { newWrite, withDeadline, withOffice } from '../operations/cluster/office/calls.ts'
import { listenLocally } from '../platform/testing/listen.ts'
import { send } from './rest/http.ts'

/** A PNG of one colour, such as `red`. */
export function plainPicture(background: string, width = 40): Promise<Buffer> {
  return sharp({ create: { width, height: 40, channels: 3, background } })
    .png()
    .toBuffer()
}

/** Where the file is served after it was uploaded. */
export const cleanPathOf = (file: Buffer): string =>
  picturePath(createHash('sha256').update(stripMetadata(file)).digest('hex'))

/** Adds a picture as a program would that knows nothing of metadata. Resolves with its path. */
export async function sendAsItIs(
  { sellers }: { readonly sellers: readonly string[] },
  { token }: { readonly token: string | undefined },
  itemId: string,
  body: Buffer,
): Promise<string> {
  const headers = { Authorization: `Bearer ${token}`, 'Content-Type': 'image/jpeg' }
  const url = `${sellers[0]}/v1/items/${itemId}/pictures`
  const { text } = await send({ url, method: 'POST', headers, body })
  return JSON.parse(text).pictures.at(-1)
}

/** Adds a JPEG with its metadata, as the servers of 0.5.0 did. Resolves with its path. */
export async function storeAsItIs(
  { dataDir }: { readonly dataDir: string },
  { id: itemId, sellerId }: { readonly id: string; readonly sellerId: number },
  bytes: Buffer,
): Promise<string> {
  const request = { context: newWrite(), sellerId, itemId, picture: { type: 'image/jpeg', bytes } }
  await withOffice(operatorCluster(dataDir), ({ products }) =>
    products.addPicture(request, withDeadline()),
  )
  return picturePath(createHash('sha256').update(bytes).digest('hex'))
}

/**
 * A text redirects to that path, and null never answers. `files` may change later. Pages may read all
 * but those under `/closed/`.
 */
export async function servePictures(files: Record<string, Buffer | string | null>) {
  const requests: Pick<IncomingMessage, 'url' | 'headers'>[] = []
  const server = createServer(({ url = '', headers }, response) => {
    requests.push({ url, headers })
    const file = files[url]
    if (!url.startsWith('/closed/')) response.setHeader('Access-Control-Allow-Origin', '*')
    if (typeof file === 'string') response.writeHead(302, { location: file }).end()
    else if (file !== null) response.writeHead(file ? 200 : 404).end(file)
  })
  const port = await listenLocally(server)
  return {
    origin: `http://127.0.0.1:${port}`,
    requests,
    close: () => server.close().closeAllConnections(),
  }
}
