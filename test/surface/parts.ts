/** The parts of the surface that can be read without a cluster. `root` is a built checkout. */
import type { Manual } from './manual.ts'
import { readVariables, readWsdl } from './read/checkout.ts'
import { readCommands, readDeployment, readScripts } from './read/commands.ts'
import { readExports } from './read/exports.ts'
import { readOpenApi } from './read/openapi.ts'
import { readProtos } from './read/protos.ts'

/** It leaves out what `manual` does not document. */
type Reader = (root: string, manual: Manual) => string[] | Promise<string[]>

export const parts: Readonly<Record<string, Reader>> = {
  commands: readCommands,
  deployment: readDeployment,
  exports: readExports,
  'npm-scripts': readScripts,
  'openapi-buyer': (root) => readOpenApi(root, 'buyer'),
  'openapi-office': (root) => readOpenApi(root, 'office'),
  'openapi-seller': (root) => readOpenApi(root, 'seller'),
  protos: readProtos,
  variables: readVariables,
  wsdl: readWsdl,
}
