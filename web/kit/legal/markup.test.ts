import { describe, expect, it } from 'vitest'
import { blocksOf, spansOf } from './markup.ts'

describe('the text of a legal page', () => {
  it('has headings, paragraphs and lists', () => {
    const text = '# Who\r\nAda Ltd\n1 Main St\n\n\n## Rules\n- One\n  and more\n- Two\nEnd\n\n#1 -x'
    expect(blocksOf(text)).toEqual([
      { kind: 'heading', level: 2, text: 'Who' },
      { kind: 'paragraph', lines: ['Ada Ltd', '1 Main St'] },
      { kind: 'heading', level: 3, text: 'Rules' },
      { kind: 'list', lines: ['One and more', 'Two'] },
      { kind: 'paragraph', lines: ['End'] },
      { kind: 'paragraph', lines: ['#1 -x'] },
    ])
  })

  it('skips no level of headings', () => {
    expect(blocksOf('### First')).toMatchObject([{ level: 2 }])
  })

  it('links web and mail addresses, without the punctuation after them', () => {
    expect(spansOf('Ask a.b@shop.example, or (see https://shop.example/a?b=1).')).toEqual([
      { text: 'Ask ' },
      { text: 'a.b@shop.example', href: 'mailto:a.b@shop.example' },
      { text: ', or (see ' },
      { text: 'https://shop.example/a?b=1', href: 'https://shop.example/a?b=1' },
      { text: ').' },
    ])
    expect(spansOf('www.shop.example/a_(b)')).toEqual([
      { text: 'www.shop.example/a_(b)', href: 'https://www.shop.example/a_(b)' },
    ])
  })

  it.each(['<a href="javascript:alert(1)">x</a>', 'data:text/html,x', 'http://[', '5@2.50'])(
    'leaves %s as text',
    (text) => expect(spansOf(text)).toEqual([{ text }]),
  )
})
