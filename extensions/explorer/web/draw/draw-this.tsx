import { useState } from 'preact/hooks'
import { baseOf } from '../../workers/view-link.ts'
import type { Study } from '../../../../experiments/study/study.ts'
import type { Content } from '../catalogue.ts'

interface DrawThisProps {
  readonly study: Study
  /** The study as it is set now. */
  readonly content: Content
}

/** Opens the system on the page, with its present setting, as a drawing that can be changed. */
export function DrawThis({ study, content }: DrawThisProps) {
  // The first address tells which file it was.
  const [origin] = useState(baseOf(location.hash))
  const open = async (): Promise<void> => {
    const { textToDraw } = await import('./text-to-draw.ts')
    const { linkWithoutCode } = await import('../../../../experiments/study/text/shared-text.ts')
    location.hash = linkWithoutCode(await textToDraw(origin, content, study.model), 'drawing')
  }
  return (
    <button type="button" onClick={() => void open()}>
      Edit this system
    </button>
  )
}
