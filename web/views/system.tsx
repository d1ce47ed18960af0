import type { DrawnPart } from '../../analysis/record.ts'
import { useAwaited } from '../use-awaited.ts'
import { useNarrow } from '../use-narrow.ts'

/** How the parts of a system call each other; what lays them out is loaded for systems alone. */
export function System({ parts }: { readonly parts: readonly DrawnPart[] }) {
  const goes = useNarrow() ? 'down' : 'right'
  const drawing = useAwaited(async () => {
    const { systemDrawing } = await import('../../analysis/report/system-drawing.ts')
    return systemDrawing(parts, { goes })
  }, [JSON.stringify(parts), goes])
  // Whoever has no mouse can move it where it is wider than the page.
  return (
    <div
      class="drawing"
      tabIndex={0}
      role="group"
      aria-label="The system"
      dangerouslySetInnerHTML={{ __html: drawing ?? '' }}
    />
  )
}
