/** Pictures, and a server on loopback that has them, as the old shop of a seller would. */
import { createServer } from 'node:http'
import sharp from 'sharp'
import { listenLocally } from '../platform/testing/listen.ts'

/** A PNG of one colour, such as `red`. */
export function plainPicture(background: string, width = 40): Promise<Buffer> {
  return sharp({ create: { width, height: 40, channels: 3, background } })
    .png()
    .toBuffer()
}

/** A text redirects to that path, and null never answers. `files` may change later. */
export async function servePictures(files: Record<string, Buffer | string | null>) {
  const server = createServer(({ url = '' }, response) => {
    const file = files[url]
    if (typeof file === 'string') response.writeHead(302, { location: file }).end()
    else if (file !== null) response.writeHead(file ? 200 : 404).end(file)
  })
  const port = await listenLocally(server)
  return {
    origin: `http://127.0.0.1:${port}`,
    close: () => server.close().closeAllConnections(),
  }
}
