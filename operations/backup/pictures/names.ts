/**
 * The names of the pictures' copies in a repository. A marketplace shares its copies with those
 * that were restored from it, and that it was restored from: its *family*. See decision 84.
 */
import { createHmac, hash as digest, hkdfSync } from 'node:crypto'
import type { Binding } from '../../../common/binding.ts'
import type { MachineKey } from '../../cluster/config/backup-key.ts'
import type { StoredFile } from '../repository/names.ts'

export type Lineage = Pick<Binding, 'marketplace' | 'former'>

/** The hashes that begin with the same digits, up to so many, have names that do. */
export const PREFIX_DIGITS_MAX = 3

/** A small file whose name says: backups of this marketplace name the family's copies. */
export type Marker = {
  readonly name: string
  /** As in the names of its backups. */
  readonly marketplace: string
  /** It changes with the key, and when a copy of the data directory takes the marketplace's place. */
  readonly era: string
  /** The backups up to this one may be of an earlier era. */
  readonly serial: number
}

export class PictureNames {
  readonly era: string
  readonly #family: string
  readonly #secret: Buffer

  constructor({ signingSeed }: MachineKey, { marketplace, former }: Lineage) {
    this.#secret = Buffer.from(hkdfSync('sha256', signingSeed, '', 'agora picture names', 32))
    // The key has no part in this, so that the copies for an earlier key are found and deleted.
    this.#family = digest('sha256', `pictures of ${former[0] ?? marketplace}`).slice(0, 12)
    this.era = this.#mac(`era ${marketplace}`).slice(0, 12)
  }

  /** Without the key, nobody can tell from a name which picture it is. */
  of(hash: string): string {
    return `${this.prefixOf(hash.slice(0, PREFIX_DIGITS_MAX))}${this.#mac(hash).slice(0, 32)}.tar.age`
  }

  /**
   * What the names of all hashes with these first digits begin with. Each digit is masked by a MAC of
   * those before it, as in Crypto-PAn (Xu et al., 2002).
   */
  prefixOf(digits: string): string {
    const masked = [...digits].map((digit, place) => {
      const mask = this.#mac(`mask ${digits.slice(0, place)}`).slice(0, 1)
      return (Number.parseInt(digit, 16) ^ Number.parseInt(mask, 16)).toString(16)
    })
    return `picture-${this.#family}-${masked.join('')}`
  }

  /** Whether it has the form of a copy of this family, for whichever key. */
  isCopy(name: string): boolean {
    return name.startsWith(this.prefixOf('')) && /-[0-9a-f]{35}\.tar\.age$/.test(name)
  }

  /** It begins with `agora-`, so it is listed with the backups. */
  marker(marketplace: string, serial: number): Marker {
    const { era } = this
    const name = `agora-pictures-${this.#family}-${marketplace}-${era}-${serial}`
    return { name, marketplace, era, serial }
  }

  /** Those of this family. */
  markersAmong(files: readonly StoredFile[]): Marker[] {
    return files.flatMap(({ name }) => {
      const [, family, marketplace = '', era = '', serial] =
        /^agora-pictures-(\w{12})-(\w{12})-(\w{12})-(\d{1,15})$/.exec(name) ?? []
      return family === this.#family ? { name, marketplace, era, serial: Number(serial) } : []
    })
  }

  #mac(text: string): string {
    return createHmac('sha256', this.#secret).update(text).digest('hex')
  }
}
