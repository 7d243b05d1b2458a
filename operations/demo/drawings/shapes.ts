/** The few shapes that all drawings are made of. */

export function shape(path: string, fill: string): string {
  return `<path d="${path}" fill="${fill}"/>`
}

/** The ends are round, so a step of no length (`h0`) makes a dot. */
export function line(path: string, stroke: string, width = 2): string {
  return `<path d="${path}" stroke="${stroke}" stroke-width="${width}"/>`
}

/**
 * `path`: straight lines, each from an `M`. `pattern`: the length of a dash and of a gap. Each dash is
 * drawn by itself, because the servers refuse `stroke-dasharray`.
 */
export function dashes(path: string, stroke: string, width: number, pattern: string): string {
  const [dash = 1, gap = dash] = pattern.split(' ').map(Number)
  const short = (value: number): number => Math.round(value * 10) / 10
  const parts = path
    .split('M')
    .slice(1)
    .flatMap((one) => {
      const [x = 0, y = 0, a = 0, b = 0] = (one.match(/-?[\d.]+/g) ?? []).map(Number)
      const steps = {
        h: [a, 0],
        H: [a - x, 0],
        v: [0, a],
        V: [0, a - y],
        l: [a, b],
        L: [a - x, b - y],
      }
      const [dx = 0, dy = 0] = steps[one.replace(/[^a-z]/gi, '') as keyof typeof steps]
      const length = Math.hypot(dx, dy)
      const point = (along: number) =>
        `${short(x + (dx * along) / length)} ${short(y + (dy * along) / length)}`
      const starts = Array.from(
        { length: Math.ceil(length / (dash + gap)) },
        (_, n) => n * (dash + gap),
      )
      return starts.map((start) => `M${point(start)} ${point(Math.min(length, start + dash))}`)
    })
  return `<path d="${parts.join('')}" stroke="${stroke}" stroke-width="${width}" stroke-linecap="butt"/>`
}

export function box(x: number, y: number, w: number, h: number, fill: string, round = 3): string {
  return `<rect x="${x}" y="${y}" width="${w}" height="${h}" rx="${round}" fill="${fill}"/>`
}

export function disc(x: number, y: number, radius: number, fill: string): string {
  return `<circle cx="${x}" cy="${y}" r="${radius}" fill="${fill}"/>`
}

export function ring(x: number, y: number, radius: number, stroke: string, width = 2): string {
  return `<circle cx="${x}" cy="${y}" r="${radius}" stroke="${stroke}" stroke-width="${width}"/>`
}

export function oval(x: number, y: number, rx: number, ry: number, fill: string): string {
  return `<ellipse cx="${x}" cy="${y}" rx="${rx}" ry="${ry}" fill="${fill}"/>`
}

export function shadow(radius: number, y = 166): string {
  return `<ellipse cx="100" cy="${y}" rx="${radius}" ry="6" fill="#234" opacity=".13"/>`
}

export function moved(transform: string, ...shapes: readonly string[]): string {
  return `<g transform="${transform}">${shapes.join('')}</g>`
}

/** Clockwise, around the middle of the picture. */
export function turned(degrees: number, ...shapes: readonly string[]): string {
  return moved(`rotate(${degrees} 100 100)`, ...shapes)
}

/** The shapes and their mirror image. */
export function mirrored(...shapes: readonly string[]): string {
  return shapes.join('') + moved('matrix(-1 0 0 1 200 0)', ...shapes)
}
