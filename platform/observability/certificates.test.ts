import { execFileSync } from 'node:child_process'
import { readFileSync, writeFileSync } from 'node:fs'
import { join } from 'node:path'
import { describe, expect, it } from 'vitest'
import { needs, program } from '../testing/needs.ts'
import { folderForAll } from '../testing/temporary-folder.ts'
import { firstToExpire, watchCertificates } from './certificates.ts'
import { createMetrics } from './metrics.ts'

const folder = folderForAll()
const newKey = '-newkey ec -pkeyopt ec_paramgen_curve:P-256 -nodes -keyout key.pem'

/** As PEM. With `isRenewal`, it has the key of the one before. */
function authority(name: string, days: number, isRenewal = false): string {
  const words = `req -x509 ${isRenewal ? '-key key.pem' : newKey} -days ${days} -subj /CN=${name}`
  return execFileSync('openssl', words.split(' '), { cwd: folder, stdio: 'pipe' }).toString()
}

const daysOf = (expiry: { readonly expiresAtMs: number } | undefined): number =>
  Math.round(((expiry?.expiresAtMs ?? Number.NaN) - Date.now()) / 86_400_000)

describe('certificates', needs(program('openssl')), () => {
  it('in a file all count, except a renewed authority and the list of a system', () => {
    const [other, old, renewed] = [authority('b', 50), authority('a', 5), authority('a', 90, true)]
    expect(firstToExpire(other + old)).toMatchObject({ subject: 'CN=a' })
    expect(daysOf(firstToExpire(old + authority('a', 90)))).toBe(5)
    expect(daysOf(firstToExpire(old + renewed + other))).toBe(50)
    expect(firstToExpire(old.repeat(11))).toBeUndefined()
  })

  it('stay as a process has loaded them, unless it reads them again', async () => {
    const path = join(folder, 'ca.pem')
    writeFileSync(path, authority('a', 5))
    const metrics = createMetrics({ process: 'buyer-0', defaults: false })
    const all = watchCertificates(metrics, {
      tls: { caPath: path, certPath: path, keyPath: '' },
      reloaded: { sslcert: path, missing: join(folder, 'nothing') },
      environment: { NODE_EXTRA_CA_CERTS: path },
    })
    writeFileSync(path, authority('a', 90))
    expect(all().map((one) => `${one.setting} ${daysOf(one)}`)).toEqual([
      'TLS_CERT 5',
      'TLS_CA 5',
      'NODE_EXTRA_CA_CERTS 5',
      'sslcert 90',
    ])
    const seconds = (firstToExpire(readFileSync(path, 'utf8'))?.expiresAtMs ?? 0) / 1_000
    expect(await metrics.metrics()).toContain(`{setting="sslcert",process="buyer-0"} ${seconds}\n`)
  })
})
