import { baseOf, viewInLink } from '../../workers/view-link.ts'
import { textInLink } from '../../../../experiments/study/study-link.ts'
import { useAwaited } from '../use-awaited.ts'

/** The drawing that an address holds; the editor is loaded on demand. */
export function OpenDraw({ hash }: { readonly hash: string }) {
  const Draw = useAwaited(() => import('./draw.tsx'), [])?.Draw
  if (Draw === undefined) return <p role="status">Loading the editor …</p>
  const given = textInLink(baseOf(hash), 'drawing')
  const view = viewInLink(hash)
  return (
    <Draw key={hash} {...{ given, view }} isDamaged={hash !== '#draw' && (given === undefined || view === undefined)} />
  )
}
