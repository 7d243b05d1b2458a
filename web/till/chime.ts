/** The sound for a new order. It is synthesized, so it needs no file. */
import { signal } from '@preact/signals'
import { stored } from '../kit/settings.ts'

const setting = stored<boolean>('sound of the till')

export const isSoundOn = signal(setting.read() ?? true)

export function switchSound(): void {
  isSoundOn.value = !isSoundOn.value
  setting.write(isSoundOn.value)
  chime()
}

let audio: AudioContext | undefined

function wake(): AudioContext {
  audio ??= new AudioContext()
  audio.resume().catch(() => undefined)
  return audio
}

// Browsers stay silent until somebody has used the page, and some must be woken at that moment.
for (const type of ['click', 'keydown']) {
  addEventListener(type, () => isSoundOn.value && audio?.state !== 'running' && wake())
}

const TONES_HZ = [880, 1_175, 1_568]
const STEP_SECONDS = 0.18
const FADE_SECONDS = 0.6

export function chime(): void {
  if (!isSoundOn.value) return
  const context = wake()
  // Otherwise all chimes would pile up, and sound together at the first touch.
  if (context.state !== 'running' && !navigator.userActivation?.hasBeenActive) return
  for (const [step, frequency] of TONES_HZ.entries()) {
    const start = context.currentTime + step * STEP_SECONDS
    const tone = new OscillatorNode(context, { frequency })
    const volume = new GainNode(context)
    volume.gain.setValueAtTime(0.3, start).exponentialRampToValueAtTime(0.001, start + FADE_SECONDS)
    tone.connect(volume).connect(context.destination)
    tone.start(start)
    tone.stop(start + FADE_SECONDS)
  }
}
