/** Shows the text of a legal page. markup.ts says what it may have. */
import { blocksOf, spansOf } from './markup.ts'
import './legal.css'

export function LegalText({ text }: { readonly text: string }) {
  return (
    <div class="legal-text">
      {blocksOf(text).map((block, place) => {
        if (block.kind === 'heading') {
          const Title = block.level === 2 ? 'h2' : 'h3'
          return (
            <Title key={place} dir="auto">
              {block.text}
            </Title>
          )
        }
        return block.kind === 'list' ? (
          <ul key={place} dir="auto">
            {block.lines.map((line, place) => (
              <li key={place}>{withLinks(line)}</li>
            ))}
          </ul>
        ) : (
          <p key={place} dir="auto">
            {withLinks(block.lines.join('\n'))}
          </p>
        )
      })}
    </div>
  )
}

const withLinks = (line: string) =>
  spansOf(line).map(({ text, href }, place) =>
    href === undefined ? (
      text
    ) : (
      <a key={place} href={href} rel="noreferrer">
        {text}
      </a>
    ),
  )
