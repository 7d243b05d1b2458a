/**
 * The Caddyfile of a marketplace: the counterpart of deploy/nginx/agora.conf, whose time-outs it
 * has. It has no global options, so that the machine's own Caddyfile can import it.
 */
import { spawnSync } from 'node:child_process'
import { formatHostPort, type HostPort } from '../../common/host-port.ts'

export type Site = {
  /** Host names, perhaps with a port. */
  readonly hosts: readonly string[]
  readonly servers: readonly HostPort[]
}

export type Proxy = {
  readonly shop: Site
  readonly desk: Site
  /** Certificates come from Caddy's own authority, and not from a public one. */
  readonly isLocalAuthority: boolean
  /** See resendsBodies(). */
  readonly resendsBodies: boolean
}

/**
 * Whether this Caddy can send a body a second time. Older ones cannot be told so: 2.6.2, which
 * Debian has, refuses a file with that option.
 */
export function resendsBodies(): boolean {
  const { stdout } = spawnSync('caddy', ['version'], { encoding: 'utf8' })
  const [, major = 0, minor = 0] = /(\d+)\.(\d+)\./.exec(stdout ?? '')?.map(Number) ?? []
  return major > 2 || (major === 2 && minor >= 11)
}

/** More than any server accepts, so a body of unknown length that is cut here is refused there. */
const bodyMaxBytes = 2 * 2 ** 20

type Wait = {
  readonly name: string
  readonly why: string
  readonly paths: string
  readonly method?: string
  readonly seconds: number
}

const usualWaitSeconds = 7

const accounts: Wait = {
  name: 'slow',
  why: 'These wait for the hash of a password, the mail server, all groups, a purchase, or Stripe.',
  paths:
    '^/(v1/(accounts|sessions|email-codes|me/(password|email|deletion|data)|password-resets/.+|purchases/.+)' +
    '|webhooks/stripe)$',
  seconds: 14,
}

const purchases: Wait = {
  name: 'purchases',
  why: 'In a rush, a purchase waits up to 60 s for its turn, and is then answered within 10 s.',
  paths: '^/(v1/purchases|checkout)$',
  method: 'POST',
  seconds: 73,
}

const events: Wait = {
  name: 'events',
  why: 'A stream of events is silent for up to 12 s.',
  paths: '^/v1/changes$',
  seconds: 20,
}

export function caddyfileText(proxy: Proxy): string {
  const sites = [
    siteText(proxy.shop, [purchases, accounts]),
    siteText(proxy.desk, [events, accounts]),
  ]
  return `# Written by agora init. The office is left out on purpose: it holds the whole secret.

(agora_site) {${proxy.isLocalAuthority ? '\n\ttls internal' : ''}
	respond /metrics 404
	encode {
		gzip
		# Not text/event-stream, whose events would wait for each other.
		match {
			header Content-Type application/json*
			header Content-Type application/problem+json*
			header Content-Type application/xml*
			header Content-Type text/csv*
			header Content-Type text/html*
			header Content-Type text/plain*
		}
	}

	# A hung server may still carry out a request that Caddy has passed on. With a key, it counts once.
	@keyless expression \`{http.request.header.Idempotency-Key} == ""\`
	request_header @keyless Idempotency-Key {http.request.uuid}

	# This reads the body into memory. It stays there until a server has asked for it with
	# 100 Continue, so it is still whole for the next server if the first one is dead or hangs.
	# Outside a route, Caddy would read it before it applies the limit.
	@large expression \`{http.request.header.Content-Length} != "" && int({http.request.header.Content-Length}) > ${bodyMaxBytes}\`
	@body expression \`{http.request.body} != ""\`
	route {
		respond @large 413
		request_body {
			max_size ${bodyMaxBytes}
		}
		vars @body agora_has_body yes
		request_header @body Expect 100-continue
	}
}

(agora_retries) {
	lb_policy round_robin
	lb_retries 8
	lb_try_interval 250ms${proxy.resendsBodies ? `\n\trequest_buffers ${bodyMaxBytes}` : ''}
	# Without its length, a server could not tell what is left of a body from a whole one.
	lb_retry_match {
		header Content-Length *
	}
	lb_retry_match {
		not vars agora_has_body yes
	}
	# A server that hangs is found within 6 s, before a request to it is given up.
	health_uri /livez
	health_interval 2s
	health_timeout 4s
	# The servers believe this from a trusted proxy. Caddy itself replaces X-Forwarded-*.
	header_up -traceparent
}

# An idle connection uses up its read_timeout, so it is not kept for long.
(agora_connections) {
	dial_timeout 2s
	write_timeout ${usualWaitSeconds}s
	expect_continue_timeout 1h
	keepalive 500ms
	keepalive_idle_conns_per_host 256
	compression off
}
${sites.join('')}`
}

function siteText({ hosts, servers }: Site, waits: readonly Wait[]): string {
  if (hosts.length === 0) return ''
  const passOn = (matcher: string, seconds: number): string =>
    `	reverse_proxy ${matcher}${servers.map(formatHostPort).join(' ')} {
		import agora_retries
		lb_try_duration ${3 * seconds}s
		transport http {
			import agora_connections
			response_header_timeout ${seconds}s
			read_timeout ${seconds + 1}s
		}
	}
`
  const longer = waits.map(
    ({ name, why, paths, method, seconds }) => `	# ${why}
	@${name} {${method === undefined ? '' : `\n\t\tmethod ${method}`}
		path_regexp ${paths}
	}
${passOn(`@${name} `, seconds)}
`,
  )
  return `
${hosts.join(', ')} {
	import agora_site

${longer.join('')}	# A server answers within 6 s, and Agora's clients wait for 8 s.
${passOn('', usualWaitSeconds)}}
`
}
