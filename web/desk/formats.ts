/** What reads and writes catalogue files. With its libraries, it is a script of its own. */
export { exportParts } from '../../seller/import/export.ts'
export { readCatalogue } from '../../seller/import/read/read.ts'
