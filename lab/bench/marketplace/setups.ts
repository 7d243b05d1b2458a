/** The option --beside: which marketplaces are compared with this one. */
import { existsSync } from 'node:fs'
import { basename, join, resolve } from 'node:path'
import { Option } from 'commander'
import { shapeOfInit } from '../../../operations/cluster/plan.ts'
import { processEnvironment } from '../../../platform/config.ts'
import { positive } from '../command-line.ts'
import { type Setup, thisBuild } from './cluster.ts'

export const besideOption = (): Option =>
  new Option('--beside <other...>', 'compare with other marketplaces, in turns; see below')

export const besideHelp = `
--beside takes:
  FOLDER        another checkout of Agora, such as one of the latest release
  FOLDER,NODE   the same, run by this program of Node.js: .,/usr/bin/node
  init          this build with as many processes as ./agora init sets up
  items=N       this build with N generated items
  postgres      this build on the PostgreSQL of DATABASE_URL, without replicas`

/** An empty value overrides .env, and selects the default. */
const replicas = { CUSTOMERS_ENGINE: '', PRODUCTS_ENGINE: '', DATABASE_URL: '' }
const postgres = { CUSTOMERS_ENGINE: 'postgres', PRODUCTS_ENGINE: 'postgres' }

/** This build first. Throws if one of the others does not exist. */
export function setupsOf(flags: {
  readonly beside?: readonly string[]
  readonly items?: number
}): Setup[] {
  const { beside = [], items } = flags
  const settings = beside.includes('postgres') ? replicas : {}
  const own = { ...thisBuild, settings, items }
  return [own, ...beside.map((name) => ({ ...own, name, ...differenceOf(name) }))]
}

function differenceOf(name: string): Partial<Setup> {
  if (name === 'postgres') {
    if (processEnvironment().DATABASE_URL) return { settings: postgres }
    throw new Error('--beside postgres needs DATABASE_URL. See docs/operating/own-postgresql.md.')
  }
  if (name === 'init') {
    return { flags: Object.entries(shapeOfInit).map(([kind, count]) => `--${kind}=${count}`) }
  }
  if (name.startsWith('items=')) return { items: positive(name.slice('items='.length)) }
  const [folder = '', node = process.execPath] = name.split(',').map((path) => resolve(path))
  if (!existsSync(join(folder, 'launcher', 'main.ts'))) {
    throw new Error(`${folder} is not a checkout of Agora.\n${besideHelp}`)
  }
  if (!existsSync(node) || basename(node) !== 'node') {
    throw new Error(`${node} is not a program with the name node.`)
  }
  return { folder, node }
}
