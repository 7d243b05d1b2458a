import { expect, it } from 'vitest'
import { PICTURE_MAX_BYTES } from '../common/pictures.ts'
import { ConfigReader } from '../platform/config-reader.ts'
import { sellerConfig } from './config.ts'

const allowanceWith = (settings: Record<string, string>): number =>
  sellerConfig(new ConfigReader(settings)).picturesMaxBytes

it('with a bucket, 2,000 items with four photos fit, unless the operator has set a limit', () => {
  const bucket = { PICTURES_S3_URL: 'http://127.0.0.1:1/pictures' }
  expect(allowanceWith({})).toBe(200 * 2 ** 20)
  expect(allowanceWith(bucket)).toBeGreaterThanOrEqual(2_000 * 4 * PICTURE_MAX_BYTES)
  expect(allowanceWith({ ...bucket, PICTURES_MAX_MIB: '200' })).toBe(200 * 2 ** 20)
})

it('a bucket does not raise the limit for uploads into the rows, but the operator can', () => {
  const inRowsWith = (more: Record<string, string>): number =>
    sellerConfig(new ConfigReader({ PICTURES_S3_URL: 'http://127.0.0.1:1/pictures', ...more }))
      .picturesInRowsMaxBytes
  expect([inRowsWith({}), inRowsWith({ PICTURES_MAX_MIB: '1024' })]).toEqual([
    200 * 2 ** 20,
    2 ** 30,
  ])
})
