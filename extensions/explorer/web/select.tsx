import type { ComponentChildren } from 'preact'

interface SelectProps {
  readonly value: string
  /** Options that are shown as they are called. */
  readonly among?: readonly string[]
  readonly onChoose: (value: string) => void
  readonly id?: string
  readonly 'aria-label'?: string
  /** Options with words of their own, which stand first. */
  readonly children?: ComponentChildren
}

/** A choice of one. */
export function Select({ among = [], onChoose, children, ...rest }: SelectProps) {
  return (
    <select {...rest} onChange={({ currentTarget }) => onChoose(currentTarget.value)}>
      {children}
      {among.map((name) => (
        <option key={name}>{name}</option>
      ))}
    </select>
  )
}
