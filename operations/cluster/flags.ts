/** The flags and values that several commands about a cluster take. */
import { type Command, InvalidArgumentError, Option } from 'commander'
import { type HostPort, parseHostPort } from '../../common/host-port.ts'
import { type Group, groupCalled } from './plan.ts'

export function dataDirOption(): Option {
  return new Option(
    '--data-dir <folder>',
    'the folder with data, logs and secret (default: .agora)',
  )
}

/** Adds a command that works on the cluster of a data directory. */
export function addClusterCommand(
  parent: Command,
  nameAndArguments: string,
  description: string,
): Command {
  return parent.command(nameAndArguments).description(description).addOption(dataDirOption())
}

export function confirmOption(): Option {
  return new Option(
    '--confirm <name>',
    'in a public marketplace: its name, instead of the question',
  )
}

export function outputOption(): Option {
  return new Option('-o, --output <format>', 'output format')
    .choices(['table', 'json'])
    .default('table')
}

export function parseCount(text: string): number {
  const count = Number(text)
  if (Number.isInteger(count) && count >= 1) return count
  throw new InvalidArgumentError('Expected a whole number, 1 or more.')
}

export function parseAddress(text: string): HostPort {
  const address = parseHostPort(text)
  if (address !== undefined) return address
  throw new InvalidArgumentError('Expected host:port.')
}

export const groupChoices = 'seller, buyer, customers, products, payment or portals'

export function parseGroup(text: string): Group {
  const group = groupCalled(text)
  if (group !== undefined) return group
  throw new InvalidArgumentError(`Expected ${groupChoices}.`)
}
