/**
 * A process of `./agora bench datagrams`: it decrypts each datagram, and sends a new one to the next
 * process. It answers each message of its parent with the number of datagrams so far.
 */
import { createSocket } from 'node:dgram'
import { Encryption } from '../../../replication/transport/udp/encryption.ts'

const [port = 0, nextPort = 0] = process.argv.slice(2).map(Number)
const host = '127.0.0.1'
/** The average in `./agora bench broadcast`. */
const datagramBytes = 250
/** There is nothing to keep secret, so the key is fixed and the nonce repeats. */
const encryption = new Encryption(new Uint8Array(32))
const socket = createSocket({
  type: 'udp4',
  lookup: (address, _, found) => found(null, address, 4),
})
let received = 0

function send(): void {
  const datagram = Buffer.allocUnsafe(datagramBytes).fill(0)
  encryption.seal(datagram, 0)
  socket.send(datagram, nextPort, host)
}

socket.on('message', (datagram) => {
  if (encryption.open(datagram, 0) === undefined) return
  received += 1
  send()
})
process.once('message', send)
process.on('message', () => process.send?.(received))
process.on('disconnect', () => process.exit())
socket.bind(port, host, () => process.send?.(received))
