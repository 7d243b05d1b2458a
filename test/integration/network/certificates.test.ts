import { createPrivateKey, X509Certificate } from 'node:crypto'
import { execFileSync } from 'node:child_process'
import { writeFileSync } from 'node:fs'
import { join } from 'node:path'
import { describe, expect, it } from 'vitest'
import { issueCertificate } from '../../../platform/secrets/certificates.ts'
import { needs, program } from '../../../platform/testing/needs.ts'
import { temporaryFolder } from '../../../platform/testing/temporary-folder.ts'

const secret = 'a secret of the tests'
const names = ['payment.agora', '127.0.0.1']

describe('a certificate', () => {
  it('is trusted by every process with the same secret, at any time', () => {
    const { certificate, key } = issueCertificate(secret, 'payment', names)
    const issued = new X509Certificate(certificate)
    const authorityOf = (of: string) => new X509Certificate(issueCertificate(of, 'other', []).ca)
    expect(issued.checkPrivateKey(createPrivateKey(key))).toBe(true)
    expect(issued.verify(authorityOf(secret).publicKey)).toBe(true)
    expect(issued.verify(authorityOf('another secret').publicKey)).toBe(false)
    expect(issued.checkHost('payment.agora')).toBe('payment.agora')
    expect(issued.checkIP('127.0.0.1')).toBe('127.0.0.1')
    expect([issued.validFrom, issued.validTo].map((date) => new Date(date).getFullYear())).toEqual([
      1970, 9999,
    ])
  })

  it('passes the strictest check', needs(program('openssl')), () => {
    const folder = temporaryFolder()
    const { ca, certificate } = issueCertificate(secret, 'payment', names)
    const files = [join(folder, 'ca.pem'), join(folder, 'certificate.pem')] as const
    writeFileSync(files[0], ca)
    writeFileSync(files[1], certificate)
    const verify = ['verify', '-x509_strict', '-purpose', 'sslserver', '-CAfile', ...files]
    expect(execFileSync('openssl', verify, { encoding: 'utf8' })).toContain('OK')
  })
})
