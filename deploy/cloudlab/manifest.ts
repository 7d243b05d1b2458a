/** Makes a hosts file from the manifest of a CloudLab experiment, which `geni-get manifest` prints. */
import sax from 'sax'
import { generousLimits } from '../../operations/cluster/generous-limits.ts'
import { UsageError } from '../../roles/cli/failures.ts'

type Machine = { readonly name: string; address?: string; login?: string }

/** profile.py gives each machine the name of its process. Throws UsageError. */
export function hostsFromManifest(xml: string): string {
  const machines: Machine[] = []
  const parser = sax.parser(true, { xmlns: false })
  parser.onerror = (error) => {
    throw new UsageError(`The manifest cannot be read: ${error.message.replaceAll('\n', ' ')}`)
  }
  parser.onopentag = ({ name: tag, attributes }) => {
    const value = (name: string): string => String(attributes[name] ?? '')
    if (tag === 'node') machines.push({ name: value('client_id') })
    const machine = machines.at(-1)
    if (machine === undefined) return
    if (tag === 'ip') machine.address ??= value('address')
    // Each member of the CloudLab project has a login, all at the same place. Virtual machines have
    // ports of their host.
    if (tag === 'login') machine.login ??= `ssh://${value('hostname')}:${value('port') || 22}`
  }
  parser.write(xml).close()
  const lines = machines.map(({ name, address, login = '' }) => {
    if (address !== undefined) return `${address} ${name} ${login}`.trim()
    throw new UsageError(`The manifest has no address for ${name} yet.`)
  })
  if (lines.length === 0) throw new UsageError('The manifest names no machines.')
  const limits = Object.entries(generousLimits).map(([name, value]) => `${name}=${value}`)
  return [
    ...lines,
    '# All clients of a measurement have one address, so limits by address are off.',
    ...limits,
    '',
  ].join('\n')
}
