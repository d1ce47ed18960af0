import type { MatrixShown } from '../../workers/protocol.ts'
import { Canvas, type Paper } from './canvas.tsx'

const colourOf = (state: number) => (['accent', 'ink', 'line', 'warn', 'edge'] as const)[state] ?? 'line'

/** A table of cells, coloured by their state. */
export function Matrix({ names: [row, column], states, cells, isPartial }: MatrixShown) {
  const title = `A row for each ${row}, a column for each ${column}${isPartial ? ' (a sample)' : ''}`
  const all = cells.flat()
  const counts = states.map((state, i) => `${all.filter((cell) => cell === i).length} ${state}`)
  const draw = ({ pen, width, height, colours }: Paper): void => {
    const wide = width / (cells[0]?.length ?? 1)
    const high = Math.min(20, Math.floor(height / cells.length))
    for (const [y, inRow] of cells.entries())
      for (const [x, state] of inRow.entries()) {
        pen.fillStyle = colours[colourOf(state)]
        if (state >= 0) pen.fillRect(x * wide, y * high, wide > 4 ? wide - 1 : wide, high - 1)
      }
  }
  return (
    <figure>
      <figcaption>
        <strong>{title}</strong>
        {states.map((state, i) => (
          <span key={state} data-is="cell" style={{ '--colour': `var(--${colourOf(i)})` }}>
            {state}
          </span>
        ))}
      </figcaption>
      <Canvas label={`${title}: ${counts.join(', ')}`} height={198} draw={draw} />
    </figure>
  )
}
