/** The build makes this module. See web/vite.config.ts. */
declare module 'virtual:address-table' {
  const table: import('./address-rules.ts').AddressTable
  export default table
}
