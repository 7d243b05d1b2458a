/** The parts from which all pages are made. components.css says how they look. */
import { CircleAlert, CircleCheck, Info, type LucideIcon, TriangleAlert, X } from 'lucide-preact'
import type { ButtonHTMLAttributes, ComponentChildren, ComponentProps } from 'preact'
import { useId, useLayoutEffect, useRef } from 'preact/hooks'

type Children = { readonly children?: ComponentChildren }

export type Tone = 'plain' | 'good' | 'warning' | 'bad'

type ButtonProps = Children &
  Pick<ButtonHTMLAttributes, 'type' | 'aria-pressed' | 'aria-label'> & {
    readonly look?: 'primary' | 'plain' | 'quiet' | 'danger' | 'link'
    readonly icon?: LucideIcon
    /** The name of a button that shows only its icon. */
    readonly label?: string
    readonly isBusy?: boolean
    readonly isOff?: boolean
    readonly onClick?: () => void
  }

/** Never `disabled`: the keyboard would lose its place. */
export function Button(props: ButtonProps) {
  const { look = 'plain', icon: Icon, label, isBusy, isOff, onClick, children, ...rest } = props
  const isInactive = isBusy === true || isOff === true
  return (
    <button
      type="button"
      class={`button ${look} ${label ? 'icon-only' : ''}`}
      aria-label={label}
      title={label}
      aria-disabled={isInactive}
      onClick={(event) => (isInactive ? event.preventDefault() : onClick?.())}
      {...rest}
    >
      {isBusy ? <span class="spinner" /> : Icon && <Icon size={18} />}
      {children}
    </button>
  )
}

type Labelled = {
  readonly label: string
  readonly hint?: string | undefined
  readonly problem?: string | undefined
}

type Described = { id: string; 'aria-invalid': boolean; 'aria-describedby'?: string }

/** Puts the label above a control, and the hint or the problem below it. */
function Labelling({
  label,
  hint,
  problem,
  children,
}: Labelled & { readonly children: (described: Described) => ComponentChildren }) {
  const id = useId()
  const note = problem ?? hint
  const described = note === undefined ? {} : { 'aria-describedby': `${id}-note` }
  return (
    <div class="field">
      <label for={id}>{label}</label>
      {children({ id, 'aria-invalid': problem !== undefined, ...described })}
      {note && (
        <small id={`${id}-note`} class={problem ? 'bad-text' : 'muted'} aria-live="polite">
          {note}
        </small>
      )}
    </div>
  )
}

export function Field({ label, hint, problem, ...input }: Labelled & ComponentProps<'input'>) {
  // Some password managers send only `change`. The next render would undo what they have filled in.
  const onChange: typeof input.onInput = (event) => {
    const isUnnoticed = input.value !== undefined && event.currentTarget.value !== `${input.value}`
    if (isUnnoticed) input.onInput?.(event)
  }
  return (
    <Labelling {...{ label, hint, problem }}>
      {(described) => <input {...described} onChange={onChange} {...input} />}
    </Labelling>
  )
}

/**
 * For every Field that takes an email address. It is not `type="email"`, because browsers differ on
 * international domains there: some refuse them, and some rewrite them. The server checks it.
 */
export const emailInput = {
  inputMode: 'email',
  autocomplete: 'email',
  autocapitalize: 'none',
  spellcheck: false,
} as const

/** Goes before a password field, and tells a password manager which account that belongs to. */
export function HiddenUsername({ value }: { readonly value: string | undefined }) {
  return <input hidden readOnly name="username" autocomplete="username" value={value ?? ''} />
}

export function TextArea({ label, hint, problem, ...area }: Labelled & ComponentProps<'textarea'>) {
  return (
    <Labelling {...{ label, hint, problem }}>
      {(described) => <textarea rows={6} {...described} {...area} />}
    </Labelling>
  )
}

type TickProps = { readonly label: string; readonly name: string; readonly required?: boolean }

/** A checkbox. In a Form, its text is empty unless it is ticked. */
export function Tick({ label, name, required }: TickProps) {
  return (
    <label class="tick">
      <input type="checkbox" name={name} required={required} /> {label}
    </label>
  )
}

type CheckProps = {
  readonly label: ComponentChildren
  readonly isOn: boolean
  readonly onChange: (isOn: boolean) => void
}

/** A checkbox whose state the caller keeps. */
export function Check({ label, isOn, onChange }: CheckProps) {
  return (
    <label class="tick">
      <input
        type="checkbox"
        checked={isOn}
        onChange={(event) => onChange(event.currentTarget.checked)}
      />
      {label}
    </label>
  )
}

type SelectProps = {
  readonly label: string
  readonly value: string
  readonly options: readonly (readonly [value: string, text: string])[]
  readonly onChange: (value: string) => void
}

export function Select({
  label,
  value,
  options,
  onChange,
  required,
}: SelectProps & { readonly required?: boolean }) {
  const id = useId()
  return (
    <div class="field">
      <label for={id}>{label}</label>
      <select
        id={id}
        required={required}
        value={value}
        onChange={(event) => onChange(event.currentTarget.value)}
      >
        {options.map(([value, text]) => (
          <option key={value} value={value}>
            {text}
          </option>
        ))}
      </select>
    </div>
  )
}

/** A few buttons side by side, of which one is pressed. */
export function Choice({ label, value, options, onChange }: SelectProps) {
  return (
    <fieldset class="choice" aria-label={label}>
      {options.map(([own, text]) => (
        <button key={own} type="button" aria-pressed={own === value} onClick={() => onChange(own)}>
          {text}
        </button>
      ))}
    </fieldset>
  )
}

/** `onSubmit` gets the text of each field, by its name. */
export function Form({
  onSubmit,
  children,
}: Children & { readonly onSubmit: (text: (name: string) => string) => void }) {
  return (
    <form
      class="stack"
      onSubmit={(event) => {
        event.preventDefault()
        const entries = new FormData(event.currentTarget)
        onSubmit((name) => String(entries.get(name) ?? ''))
      }}
    >
      {children}
    </form>
  )
}

const toneIcons = { plain: Info, good: CircleCheck, warning: TriangleAlert, bad: CircleAlert }

type NoticeProps = Children & {
  readonly tone: Tone
  readonly action?: ComponentChildren
  /** It stands where the form was that had the focus. */
  readonly takesFocus?: boolean
}

const focus = (element: HTMLElement | null): void => element?.focus()

export function Notice({ tone, action, takesFocus, children }: NoticeProps) {
  const Icon = toneIcons[tone]
  return (
    <div
      class={`notice ${tone}`}
      role={tone === 'bad' ? 'alert' : 'status'}
      {...(takesFocus && { tabIndex: -1, ref: focus })}
    >
      <Icon size={20} />
      <div>{children}</div>
      {action}
    </div>
  )
}

export function Badge({ tone = 'plain', children }: Children & { readonly tone?: Tone }) {
  return <span class={`badge ${tone}`}>{children}</span>
}

/** Stands where a list would be, and says how to fill it. */
export function Empty({
  icon: Icon,
  title,
  children,
}: Children & { readonly icon: LucideIcon; readonly title: string }) {
  return (
    <div class="empty">
      <Icon size={40} strokeWidth={1.5} />
      <h2>{title}</h2>
      {children}
    </div>
  )
}

/** Open for as long as it is rendered. The browser keeps the keyboard inside. */
export function Dialog({
  title,
  onClose,
  children,
}: Children & { readonly title: string; readonly onClose: () => void }) {
  const dialog = useRef<HTMLDialogElement>(null)
  useLayoutEffect(() => {
    const opener = document.activeElement
    dialog.current?.showModal()
    const wanted = dialog.current?.querySelector<HTMLElement>('[autofocus]')
    const first = wanted ?? dialog.current?.querySelector('input')
    first?.focus()
    return () => queueMicrotask(() => opener instanceof HTMLElement && opener.focus())
  }, [])
  return (
    <dialog ref={dialog} class="card stack" aria-label={title} onClose={onClose}>
      <div class="row spread">
        <h2>{title}</h2>
        <Button look="quiet" icon={X} label="Close" onClick={onClose} />
      </div>
      {children}
    </dialog>
  )
}
