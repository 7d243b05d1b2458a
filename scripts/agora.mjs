#!/usr/bin/env node
// The command `agora` of an installed package. Unlike ./agora, it never builds and needs no shell.
// It is not in dist/: without it, `npx agora` would look for a package of this name in the registry.
import { existsSync } from 'node:fs'
import process from 'node:process'
import { exitIfNodeIsTooOld } from '#node-version'

const main = new URL('../dist/launcher/main.js', import.meta.url)

exitIfNodeIsTooOld()
if (!existsSync(main)) {
  console.error(
    'Agora was not built: install it again without --ignore-scripts, or from a tarball.',
  )
  process.exitCode = 1
} else {
  await import(main.href)
}
