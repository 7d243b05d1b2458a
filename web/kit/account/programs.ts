/** Names the program of a login so that its owner recognises it. */

type Names = readonly (readonly [name: string, mark: RegExp])[]

/** The first that fits counts, because each also claims to be those after it. */
const browsers: Names = [
  ['Edge', /Edg(A|iOS)?\//],
  ['Opera', /OPR\//],
  ['Samsung Internet', /SamsungBrowser\//],
  ['Firefox', /(Firefox|FxiOS)\//],
  ['Chrome', /(Chrome|CriOS)\//],
  ['Safari', /Safari\//],
]

const systems: Names = [
  ['Android', /Android/],
  ['iPhone', /iPhone/],
  ['iPad', /iPad/],
  ['Windows', /Windows/],
  ['Mac', /Macintosh/],
  ['ChromeOS', /CrOS/],
  ['Linux', /Linux/],
]

/** `Firefox on Windows`. The User-Agent of any other program stays as it is. */
export function programText(userAgent: string | null): string {
  if (!userAgent) return 'An unknown program'
  const among = (names: Names) => names.find(([, mark]) => mark.test(userAgent))?.[0]
  const [browser, system] = [among(browsers), among(systems)]
  if (browser === undefined) return userAgent
  return system === undefined ? browser : `${browser} on ${system}`
}
