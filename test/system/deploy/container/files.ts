/** Reads Dockerfile, .dockerignore and compose.yaml. It throws at what it does not understand. */
import { readFileSync } from 'node:fs'
import { parse } from 'yaml'
import { z } from 'zod'
import { assetPath } from '../../../../platform/assets.ts'

export type Instruction = { readonly name: string; readonly rest: string }

function linesOf(file: string): string[] {
  const lines = readFileSync(assetPath(file), 'utf8').replaceAll('\\\n', '').split('\n')
  return lines.filter((line) => line !== '' && !line.startsWith('#'))
}

export function readDockerfile(): Instruction[] {
  return linesOf('Dockerfile').map((line) => {
    const [, name = line, rest = ''] = /^([A-Z]+) (.*)$/.exec(line) ?? []
    return { name, rest }
  })
}

/** Those of `paths` that Docker sends to a build. The last pattern that matches decides. */
export function inContext(paths: readonly string[]): string[] {
  const rules = linesOf('.dockerignore').map((line) => {
    const [, not, anywhere, name] = /^(!?)(\*\*\/)?([\w.*-]+)$/.exec(line) ?? []
    if (name === undefined) throw new Error(`The pattern ${line} is not understood.`)
    const source = name.replaceAll('.', '\\.').replaceAll('*', '[^/]*')
    // A pattern that matches a folder matches all that is in it.
    return { keeps: not === '!', pattern: new RegExp(`^${anywhere ? '(.*/)?' : ''}${source}(/|$)`) }
  })
  return paths.filter((path) => rules.findLast(({ pattern }) => pattern.test(path))?.keeps ?? true)
}

const partsOf = (pattern: RegExp) =>
  z
    .string()
    .regex(pattern)
    .transform((text) => pattern.exec(text)?.slice(1) ?? [])

const port = partsOf(/^([\d.]+):(\d+):(\d+)$/).transform(([host = '', outside, inside]) => ({
  host,
  outside: Number(outside),
  inside: Number(inside),
}))
const volume = partsOf(/^(\w+):(\/.*)$/).transform(([name = '', path = '']) => ({ name, path }))
const durationMs = partsOf(/^(\d+)([sm])$/).transform(
  ([count, unit]) => Number(count) * (unit === 'm' ? 60_000 : 1_000),
)

const service = z.strictObject({
  build: z.literal('.'),
  init: z.literal(true),
  stop_grace_period: durationMs,
  volumes: z.array(volume),
  ports: z.array(port),
})

export type Service = z.output<typeof service>

export function readService(): Service {
  const { services, volumes } = z
    .strictObject({
      services: z.strictObject({ agora: service }),
      volumes: z.record(z.string(), z.null()),
    })
    .parse(parse(readFileSync(assetPath('compose.yaml'), 'utf8')))
  const undeclared = services.agora.volumes.find(({ name }) => !(name in volumes))
  if (undeclared !== undefined) throw new Error(`The volume ${undeclared.name} is not declared.`)
  return services.agora
}
