/** Finds the links in the text of a mail that are safe to follow. Users have written parts of it. */

export type Piece = { readonly text: string; readonly isLink: boolean }

/** Only a link into one of these `sites` counts. All else stays text. */
export function piecesOf(text: string, sites: readonly string[]): Piece[] {
  // With the slash, because `https://shop.example@evil.example` begins with a site, too.
  const beginnings = sites.map((site) => site.replace(/\/*$/, '/'))
  return text.split(/(https?:\/\/[!-~]*[\w/=-])/).map((piece, place) => ({
    text: piece,
    isLink: place % 2 === 1 && beginnings.some((beginning) => `${piece}/`.startsWith(beginning)),
  }))
}
