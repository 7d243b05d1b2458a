import { expect, it } from 'vitest'
import { ConfigReader } from '../platform/config-reader.ts'
import { productsReplicaConfig, requireBucketKeys } from './config.ts'

const bucket = { PICTURES_S3_URL: 'https://s3.example/pictures' }

function refusedBy(reading: (read: ConfigReader) => unknown, settings: Record<string, string>) {
  const read = new ConfigReader({ CLUSTER_SECRET: 'a secret for this test only', ...settings })
  reading(read)
  return read.problems().map(({ variable }) => variable)
}

it('a replica needs both keys of its bucket, and other machines need none', () => {
  const both = ['PICTURES_S3_ACCESS_KEY', 'PICTURES_S3_SECRET_KEY']
  expect(refusedBy(requireBucketKeys, bucket)).toEqual(both)
  expect(refusedBy(productsReplicaConfig, bucket)).toEqual([])
  const one = { ...bucket, PICTURES_S3_ACCESS_KEY: 'me' }
  expect(refusedBy(productsReplicaConfig, one)).toEqual(both.slice(1))
})

it.each(['s3://pictures', 'https://me:key@s3.example/pictures', 'https://s3.example/a/folder'])(
  '%s is not the URL of a bucket',
  (PICTURES_S3_URL) => {
    expect(refusedBy(productsReplicaConfig, { PICTURES_S3_URL })).toEqual(['PICTURES_S3_URL'])
  },
)
