import { expect, it } from 'vitest'
import { depthsOf, fileFinder } from './sources.ts'

function found(sources: string[], files: string[]): (string | undefined)[] {
  const [depths, find] = [depthsOf(sources), fileFinder(files, (path) => path)]
  return sources.map((source) => find(source, depths.get(source)))
}

it('a path or an address means the file with the name at its end', () => {
  const sources = ['https://x.example/a/Blue%20Jug.png?v=1', 'C:\\photos\\mug.png', '100%.png', '.']
  const files = ['all/blue jug.png', 'mug.png', 'all/100%.png']
  expect(found(sources, files)).toEqual([...files, undefined])
})

it('pictures of the same name are told apart by their folders, or not taken', () => {
  const sources = ['img/mug/1.png', 'img/tray/1.png', './img/mug/1.png']
  expect(found(sources, ['1.png'])).toEqual([undefined, undefined, undefined])
  expect(found(sources, ['all/mug/1.png'])).toEqual(['all/mug/1.png', undefined, 'all/mug/1.png'])
  expect(found(['1.png'], ['all/mug/1.png', 'all/tray/1.png'])).toEqual([undefined])
})
