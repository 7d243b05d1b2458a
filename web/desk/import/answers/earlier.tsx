/** Keeps a seller's answers in this browser, and says when a file is read with earlier ones. */
import { Button, Notice } from '../../../kit/components.tsx'
import { settings } from '../../../kit/market.ts'
import { keptForSeller } from '../this-seller.ts'
import type { Answers } from './answers.ts'
import { type Earlier, type FileHeader, keep, recall } from './saved.ts'

const kept = keptForSeller<unknown>('import answers')

export const earlierAnswers = (file: FileHeader): Earlier | undefined =>
  recall(kept.ofThisSeller().read(), file, settings.categoryNames)

/** Undefined forgets them. */
export function saveAnswers(file: FileHeader, answers: Answers | undefined): void {
  const store = kept.ofThisSeller()
  store.write(keep(store.read(), file, answers, settings.categoryNames))
}

type Props = { readonly earlier: Earlier; readonly onForget: () => void }

export function EarlierNotice({ earlier: { fileName }, onForget }: Props) {
  return (
    <Notice tone="plain" action={<Button onClick={onForget}>Forget these answers</Button>}>
      Your answers for <bdi>{fileName}</bdi> are filled in, because this file has the same columns.
      You can change them below.
    </Notice>
  )
}
