/**
 * Addresses as they are written in the configuration: `127.0.0.1:6080`, `[::1]:6080`, `db-3:6080`.
 */
import { type MemberId, memberId } from './member.ts'

export type HostPort = { readonly host: string; readonly port: number }

/** A member of a group, and the address of its gRPC service. */
export type Member = HostPort & { readonly id: MemberId }

/**
 * Undefined: `text` is not a host (IPv6 in brackets) and a port from 1 to 65535. The host gets one
 * spelling, so that addresses can be compared: `DB-3.` and `db-3`, `[0:0::1]` and `[::1]`.
 */
export function parseHostPort(text: string): HostPort | undefined {
  const match = /^(\[[0-9A-Fa-f:.]+\]|[A-Za-z0-9_-][A-Za-z0-9._-]*):(\d{1,5})$/.exec(text)
  const url = `http://${match?.[1]}`
  const port = Number(match?.[2])
  if (match === null || port < 1 || port > 65_535 || !URL.canParse(url)) return undefined
  return { host: hostOf(new URL(url)), port }
}

/** Without the brackets of IPv6, and without the dot after a full name, which hosts files lack. */
export function hostOf({ hostname }: URL): string {
  return hostname.replace(/^\[|\]$/g, '').replace(/\.$/, '')
}

/** `5-127.0.0.1:6205`. Undefined: `text` has another format. */
export function parseMember(text: string): Member | undefined {
  const match = /^(\d{1,2})-(.+)$/.exec(text)
  const address = parseHostPort(match?.[2] ?? '')
  if (match === null || address === undefined) return undefined
  return { id: memberId(Number(match[1])), ...address }
}

export function formatMember(member: Member): string {
  return `${member.id}-${formatHostPort(member)}`
}

export function formatHostPort({ host, port }: HostPort): string {
  return host.includes(':') ? `[${host}]:${port}` : `${host}:${port}`
}

/** Whether only this machine can reach `host`. */
export function isLoopback(host: string): boolean {
  if (host === '::1' || /^(.+\.)?localhost$/.test(host)) return true
  // As an IPv6 address, 127.0.0.1 is ::ffff:127.0.0.1 or ::ffff:7f00:1.
  return /^(::ffff:)?127(\.\d{1,3}){3}$|^::ffff:7f..:/.test(host)
}

export function isSameAddress(one: HostPort, other: HostPort): boolean {
  return formatHostPort(one) === formatHostPort(other)
}
