/** Shows how far the pictures of an import are, which are missing, and how to add those. */
import { Button, Notice } from '../../../kit/components.tsx'
import { PictureButton } from '../../../kit/files.tsx'
import { counted, problemText } from '../../../kit/words.ts'
import { giveUp, progress, queue, startLoading, stopLoading, type Waiting } from './queue.ts'

/** The list scrolls. More would make the page slow. */
const SHOWN_MAX = 500

export function PictureStatus() {
  const { isRunning, done = 0, total, added = 0, error } = progress.value ?? {}
  const waiting = queue.now.value ?? []
  if (!isRunning && waiting.length === 0 && progress.value === undefined) return null
  return (
    <section class="card stack import" aria-label="Pictures of the import">
      <div class="row spread">
        <h2>Pictures</h2>
        {isRunning && <Button onClick={() => void stopLoading()}>Pause</Button>}
      </div>
      {isRunning ? (
        <>
          <progress aria-label="Listings whose pictures are done" value={done} max={total} />
          <p>
            {done.toLocaleString()} of {counted(total ?? 0, 'listing')} done. You can use the desk
            meanwhile. If you close it, you can continue here later.
          </p>
        </>
      ) : (
        <>
          {progress.value && <p role="status">{counted(added, 'picture')} added.</p>}
          {error !== undefined && <Notice tone="bad">{problemText(error)}</Notice>}
          {waiting.length > 0 && <Missing waiting={waiting} />}
        </>
      )}
    </section>
  )
}

function Missing({ waiting }: { readonly waiting: readonly Waiting[] }) {
  const missing = waiting.flatMap(({ id, name, problems = [] }) =>
    problems.map((problem) => ({ id, name, problem })),
  )
  const isInterrupted = waiting.some(({ problems }) => problems === undefined)
  const load = (_: File, files: readonly File[]) => startLoading(files)
  return (
    <>
      <Notice tone="warning">
        Pictures are missing for {counted(waiting.length, 'listing')}.{' '}
        {isInterrupted
          ? 'The loading was interrupted.'
          : 'If you have them on your computer, choose their folder. They are found by their names.'}
      </Notice>
      {missing.length > 0 && (
        // biome-ignore lint/a11y/noNoninteractiveTabindex: What scrolls must be within reach of the keyboard.
        <ul class="findings missing" aria-label="Missing pictures" tabIndex={0}>
          {missing.slice(0, SHOWN_MAX).map(({ id, name, problem }) => (
            <li key={`${id} ${problem}`}>
              <a href={`/items/${id}`}>
                <bdi>{name}</bdi>
              </a>
              : <bdi>{problem}</bdi>
            </li>
          ))}
          {missing.length > SHOWN_MAX && (
            <li>and {(missing.length - SHOWN_MAX).toLocaleString()} more</li>
          )}
        </ul>
      )}
      <div class="row">
        <Button look={isInterrupted ? 'primary' : 'plain'} onClick={() => startLoading()}>
          {isInterrupted ? 'Continue loading' : 'Try again'}
        </Button>
        <PictureButton
          text="Choose a folder"
          input={{ multiple: true, webkitdirectory: true }}
          onPick={load}
        />
        {/* Phones cannot choose a folder. */}
        <PictureButton text="Choose files" input={{ multiple: true }} onPick={load} />
        <Button onClick={() => void giveUp()}>Skip them</Button>
      </div>
    </>
  )
}
