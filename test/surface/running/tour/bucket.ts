/** The commands for pictures in a bucket. Their keys do not depend on what the bucket has. */
import { createServer } from 'node:http'
import { listenLocally } from '../../../../platform/testing/listen.ts'
import type { Scene } from './scene.ts'

/** Answers every request with an empty list of objects. */
export async function startEmptyBucket() {
  const server = createServer((_request, response) =>
    response.end('<ListBucketResult><IsTruncated>false</IsTruncated></ListBucketResult>'),
  )
  const variables = {
    PICTURES_S3_URL: `http://127.0.0.1:${await listenLocally(server)}/pictures`,
    PICTURES_S3_ACCESS_KEY: 'tour',
    PICTURES_S3_SECRET_KEY: 'made-up',
  }
  return { variables, close: async () => server.close().closeAllConnections() }
}

export async function bucket({ agora }: Scene): Promise<void> {
  await agora('items move-pictures')
  await agora('items check-pictures')
  await agora('items prune-pictures')
}
