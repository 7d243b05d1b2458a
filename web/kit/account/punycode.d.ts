/** The package has no types of its own. */
declare module 'punycode.js' {
  /** Decodes the domain of a name or of an email address. Throws if that is no valid punycode. */
  export function toUnicode(input: string): string
}
