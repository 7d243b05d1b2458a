/** Choosing the picture of an item, and making it small enough to be sent. */
import { Camera } from 'lucide-preact'
import type { ComponentChildren } from 'preact'
import { PICTURE_MAX_BYTES } from '../../common/pictures.ts'

/** Twice as wide as the page of an item shows it. */
const sideMaxPixels = 1_200

/**
 * The picture in base64, of at most PICTURE_MAX_BYTES. It is always drawn anew, so it loses what
 * cameras write into a file, such as where it was taken.
 */
export async function shrink(file: Blob): Promise<string> {
  const image = await decode(file)
  const side = Math.max(image.naturalWidth, image.naturalHeight)
  for (let scale = Math.min(1, sideMaxPixels / side); ; scale *= 0.8) {
    const canvas = document.createElement('canvas')
    canvas.width = Math.max(1, Math.round(image.naturalWidth * scale))
    canvas.height = Math.max(1, Math.round(image.naturalHeight * scale))
    const context = canvas.getContext('2d') as CanvasRenderingContext2D
    // JPEG knows nothing transparent.
    context.fillStyle = '#fff'
    context.fillRect(0, 0, canvas.width, canvas.height)
    context.imageSmoothingQuality = 'high'
    context.drawImage(image, 0, 0, canvas.width, canvas.height)
    const [, base64 = ''] = canvas.toDataURL('image/jpeg', 0.85).split(',')
    if ((base64.length * 3) / 4 <= PICTURE_MAX_BYTES) return base64
  }
}

async function decode(file: Blob): Promise<HTMLImageElement> {
  const image = new Image()
  image.src = URL.createObjectURL(file)
  try {
    await image.decode()
    return image
  } catch {
    throw new Error('This file is not a picture that your browser can read. Try a JPEG or a PNG.')
  } finally {
    URL.revokeObjectURL(image.src)
  }
}

type Props = {
  readonly label: string
  readonly isBusy?: boolean
  readonly onPick: (file: File) => void
  /** The present picture. */
  readonly children: ComponentChildren
}

/** A click opens the choice of files. One can also drop a file on it. */
export function PictureInput({ label, isBusy, onPick, children }: Props) {
  const pick = (input: HTMLInputElement): void => {
    const file = input.files?.[0]
    if (file !== undefined) onPick(file)
    input.value = ''
  }
  return (
    <div class="picture-input" title={label}>
      {children}
      <span class="mark">{isBusy ? <span class="spinner" /> : <Camera size={14} />}</span>
      <input
        type="file"
        accept="image/*"
        aria-label={label}
        onChange={(event) => pick(event.currentTarget)}
      />
    </div>
  )
}
