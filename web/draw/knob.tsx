import { useState } from 'preact/hooks'

type Point = readonly [x: number, y: number]

/** A handle on a part, from which a wire is dragged to the part that it is to call. The keyboard has *Calls* for that. */
export function Knob({ onWire }: { readonly onWire: (to: string) => void }) {
  /** From the middle of the knob to the pointer. */
  const [pulled, setPulled] = useState<Point | undefined>()
  const pull = ({ currentTarget, clientX, clientY }: PointerEvent): void => {
    const { left, top, width, height } = (currentTarget as HTMLElement).getBoundingClientRect()
    setPulled([clientX - left - width / 2, clientY - top - height / 2])
  }
  const drop = ({ clientX, clientY }: PointerEvent): void => {
    setPulled(undefined)
    const to = document.elementFromPoint(clientX, clientY)?.closest<HTMLElement>('[data-part]')?.dataset['part']
    if (to !== undefined) onWire(to)
  }
  return (
    <i
      class="knob"
      title="Drag to the part that it calls"
      onPointerDown={(event) => {
        event.currentTarget.setPointerCapture(event.pointerId)
        pull(event)
      }}
      onPointerMove={(event) => pulled && pull(event)}
      onPointerUp={(event) => pulled && drop(event)}
      onPointerCancel={() => setPulled(undefined)}
    >
      {pulled && (
        <svg width="1" height="1" aria-hidden="true">
          <line x2={pulled[0]} y2={pulled[1]} />
        </svg>
      )}
    </i>
  )
}
