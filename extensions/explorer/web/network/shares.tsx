interface Share {
  readonly name: string
  /** From 0 to 1. */
  readonly share: number
  readonly text: string
  readonly isHigh?: boolean
}

/** A list of names, each with a number and a bar. */
export function Shares({ label, all }: { readonly label: string; readonly all: readonly Share[] }) {
  return (
    <ul class="shares" aria-label={label}>
      {all.map(({ name, share, text, isHigh }, i) => (
        <li key={i} class={isHigh ? 'high' : undefined} style={{ '--share': Math.min(1, share) }}>
          <span>{name}</span> <strong>{text}</strong>
        </li>
      ))}
    </ul>
  )
}
