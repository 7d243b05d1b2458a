/** Tries the TLS files of this machine as its servers and their clients would use them. */
import { once } from 'node:events'
import type { AddressInfo } from 'node:net'
import { checkServerIdentity, connect, createServer } from 'node:tls'
import { checkCertificates } from '../../../operations/doctor/certificates.ts'
import { isDatabaseGroup, type PlannedProcess } from '../../../operations/cluster/plan.ts'
import { messageOf } from '../../../common/errors.ts'
import { readCredentials, type TlsFiles } from '../../../platform/config.ts'

/** A handshake decides, because `doctor` does not follow chains. It only explains a failure. */
export async function certificateProblems(
  tls: TlsFiles | undefined,
  here: readonly PlannedProcess[],
): Promise<string[]> {
  const server = here.find(({ group }) => !isDatabaseGroup(group) && group !== 'payment')
  if (tls === undefined || server === undefined) return []
  try {
    await shakeHands(tls, server.host)
    return []
  } catch (error) {
    const { level, advice } = await checkCertificates(tls, { isNeeded: true })
    const fix = level === 'error' ? advice : 'make TLS_CERT for this address, with TLS_CA'
    return [`Clients could not connect to ${server.host} (${messageOf(error)}): ${fix}.`]
  }
}

async function shakeHands(tls: TlsFiles, host: string): Promise<void> {
  const { ca, certificate: cert, key } = readCredentials(tls) ?? {}
  const server = createServer({ cert, key }, (socket) => socket.on('error', () => {}).end())
  await once(server.listen(0, '127.0.0.1'), 'listening')
  const socket = connect({
    host: '127.0.0.1',
    port: (server.address() as AddressInfo).port,
    ca,
    checkServerIdentity: (_, presented) => checkServerIdentity(host, presented),
  })
  try {
    await once(socket, 'secureConnect')
  } finally {
    socket.destroy()
    server.close()
  }
}
