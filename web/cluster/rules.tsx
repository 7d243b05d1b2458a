/** docs/internals/raft.md and docs/internals/sequencer.md as pages, so that links to their rules need no network. */
import { useEffect } from 'preact/hooks'
import raft from '../../docs/internals/raft.md'
import sequencer from '../../docs/internals/sequencer.md'
import { useTitle } from '../kit/frame.tsx'

export const RaftRules = () => <Rules title="Raft" html={raft} />
export const SequencerRules = () => <Rules title="The rotating sequencer" html={sequencer} />

function Rules({ title, html }: { readonly title: string; readonly html: string }) {
  useTitle(title)
  useEffect(() => document.getElementById(location.hash.slice(1))?.scrollIntoView(), [])
  // The build has made it from our own pages.
  return <article class="rules stack" dangerouslySetInnerHTML={{ __html: html }} />
}
