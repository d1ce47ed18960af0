import { NotLoaded } from '../not-loaded.tsx'
import { useAwaited } from '../use-awaited.ts'
import type { DocsProps } from './docs.tsx'

export const isDocs = (hash: string): boolean => hash.startsWith('#docs/')

/** The documentation, loaded by whoever reads it. */
export function OpenDocs(props: DocsProps) {
  const loaded = useAwaited(() => import('./docs.tsx').catch(() => 'failed' as const), [])
  if (loaded === 'failed') return <NotLoaded />
  return loaded ? <loaded.Docs {...props} /> : null
}
