/** A products group and its bucket in memory. test/system/faults/pictures-follow.test.ts has real ones. */
import { hash as digest } from 'node:crypto'
import { bucketError } from '../../../platform/s3/bucket.ts'
import type { PictureGroup } from './groups.ts'
import type { Lineage } from './names.ts'

export const hashOf = (picture: string): string => digest('sha256', picture)

type Row = { upload: number; unusedAfter: number | undefined }

export class FakeGroup {
  lineage: Lineage = { marketplace: 'first', former: [] }
  /** By hash. */
  readonly bucket = new Map<string, Buffer>()
  /** The hashes for which the bucket fails. */
  readonly failing = new Set<string>()
  bucketReads = 0
  commands = 0
  readonly #used = new Set<string>()
  readonly #history = new Map<string, Row>()
  #lastUpload = 0
  #moves = 0

  upload(picture: string): void {
    const hash = this.#use(picture)
    if (this.#lastUpload === 0) return
    this.#lastUpload += 1
    this.#history.set(hash, { upload: this.#lastUpload, unusedAfter: undefined })
  }

  move(picture: string): void {
    this.#use(picture)
    this.#moves += 1
  }

  #use(picture: string): string {
    const hash = hashOf(picture)
    this.bucket.set(hash, Buffer.from(picture))
    this.#used.add(hash)
    return hash
  }

  remove(picture: string): void {
    const hash = hashOf(picture)
    this.#used.delete(hash)
    this.#history.set(hash, { upload: this.#history.get(hash)?.upload ?? 0, unusedAfter: 0 })
  }

  /** As a restore of this moment makes it, with an empty bucket. */
  restored(marketplace: string): FakeGroup {
    const group = new FakeGroup()
    group.lineage = { marketplace, former: [...this.lineage.former, this.lineage.marketplace] }
    for (const hash of this.#used) group.#used.add(hash)
    group.#lastUpload = this.#lastUpload
    return group
  }

  #needed(hash: string) {
    return { hash, generation: '0123456789abcdef-1', isUsed: this.#used.has(hash) }
  }

  readonly calls = {
    getBinding: async () => this.lineage,
    getPictureHistory: async () => {
      const stamps = [...this.#history.values()].flatMap(({ unusedAfter }) => unusedAfter ?? [])
      return {
        lastUpload: this.#lastUpload,
        objects: this.#used.size,
        hasUnstamped: stamps.includes(0),
        lowestStamp: stamps.filter((stamp) => stamp > 0).sort((a, b) => a - b)[0] ?? 0,
      }
    },
    agePictureHistory: async (request: { serial: number; oldestSerial: number }) => {
      this.commands += 1
      this.#lastUpload ||= 1
      for (const [hash, row] of this.#history) {
        if (row.unusedAfter === 0) row.unusedAfter = request.serial
        if (row.unusedAfter && row.unusedAfter < request.oldestSerial) this.#history.delete(hash)
      }
      return { isDone: true }
    },
    listPictureUploads: async ({ after, limit }: { after: number; limit: number }) => {
      const rows = [...this.#history]
        .filter(([, { upload }]) => upload > after)
        .sort(([, a], [, b]) => a.upload - b.upload)
        .slice(0, limit)
      return {
        pictures: rows.map(([hash]) => this.#needed(hash)),
        reached: rows.length === limit ? (rows.at(-1)?.[1].upload ?? after) : this.#lastUpload,
        lastUpload: this.#lastUpload,
        moves: this.#moves,
        hasBucket: this.bucket.size + this.#used.size > 0,
      }
    },
    listNeededPictures: async ({ prefix }: { prefix: string }) => {
      const all = [...new Set([...this.#used, ...this.#history.keys()])]
      const hashes = all.filter((hash) => hash.startsWith(prefix))
      return { pictures: hashes.map((hash) => this.#needed(hash)), nextCursor: '' }
    },
    readPictureObject: async ({ hash }: { hash: string }) => {
      this.bucketReads += 1
      if (this.failing.has(hash)) throw bucketError('The object store has failed')
      return { bytes: this.bucket.get(hash) ?? Buffer.alloc(0) }
    },
  } as unknown as PictureGroup
}
