/** vite.config.ts turns a page of docs/ into HTML. */
declare module '*.md' {
  const html: string
  export default html
}
