import { textInLink } from '../../experiments/study/study-link.ts'
import { useAwaited } from '../use-awaited.ts'

/** Whoever begins with nothing has clients and whom they ask. */
const beginning = `title: My system
system:
  clients: { part: open-clients, rate: 50/s, calls: station }
  station: { part: station, work: exponential(10ms) }
run: { warmUp: 10s, horizon: 110s, replications: 10 }
`

/** The drawing that an address holds; what it takes is loaded by who wants to draw. */
export function OpenDraw({ hash }: { readonly hash: string }) {
  const Draw = useAwaited(() => import('./draw.tsx'), [])?.Draw
  const text = textInLink(hash, 'drawing')
  if (text === undefined && hash !== '#draw') return <p role="alert">This link is incomplete.</p>
  return Draw ? <Draw key={hash} given={text ?? beginning} /> : <p role="status">Loading the editor ...</p>
}
