/** Runs the prompt of a till that has no marketplace. */
import { spawn } from 'node:child_process'
import { once } from 'node:events'
import { mkdirSync } from 'node:fs'
import { join } from 'node:path'
import { assetPath } from '../../../platform/assets.ts'
import { Journal } from '../../../seller/till/journal.ts'
import { lamp, stockedTill } from '../../../seller/till/testing.ts'

export function stock(parent: string, name: string, own: number): string {
  const folder = join(parent, name)
  mkdirSync(folder)
  stockedTill(folder, { shelves: [{ ...lamp, own }] })
  return folder
}

/** A prompt that sells one unit after the other. */
export function startSelling(folder: string, sales: number, command = 'sell 2-1') {
  const words = [assetPath('dist/launcher/main.js'), 'till', '3', '--dir', folder, '--json']
  const child = spawn(process.execPath, words, { stdio: ['pipe', 'pipe', 'ignore'] })
  child.stdin.on('error', () => undefined).end(`${command}\n`.repeat(sales))
  let printed = ''
  child.stdout.setEncoding('utf8').on('data', (text) => {
    printed += text
  })
  const receipts = (): string[] =>
    [...printed.matchAll(/"id":"(\w+)".*\n/g)].map(([, id = '']) => id)
  return { child, receipts, ended: once(child, 'close') }
}

export const salesIn = (folder: string) => new Journal(folder).read().pending
