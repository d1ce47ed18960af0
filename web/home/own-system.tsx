import { useRef, useState } from 'preact/hooks'
import { useSetting } from '../setting/use-setting.ts'
import { LiveSystem } from '../system/live-system.tsx'
import { linkTo, readLink } from '../../experiments/study/study-link.ts'

/** A system as people draw it, just below the load at which it breaks. */
export const example = {
  title: 'Three web servers and a database',
  system: {
    clients: { part: 'open-clients', rate: '66/s', calls: 'loadBalancer' },
    loadBalancer: { part: 'balancer', policy: 'least-loaded', calls: 'webServers' },
    webServers: { part: 'station', copies: 3, work: 'exponential(20ms)', calls: 'database' },
    database: { part: 'station', work: 'exponential(8ms)' },
  },
  run: { warmUp: '10s', horizon: '110s', replications: 5 },
} as const

/** What `meanwhile limit --at-most 20` finds for the example: the load, 1/s, at which the 99th percentile of the latency reaches `latency`. */
export const breaking = { latency: '200ms', mean: 67, halfWidth: 3 } as const

const warnings = { webServers: 'Give way first' }

/**
 * The invitation to draw, with an example of what that tells.
 * @param mayRun the example's run loads a worker, which must not delay the first picture
 */
export function OwnSystem({ mayRun }: { readonly mayRun: boolean }) {
  const { setting } = useSetting(mayRun ? example : undefined)
  return (
    <section class="own-system" aria-labelledby="own-system">
      <div>
        <h2 id="own-system">Will your system hold?</h2>
        <p class="quiet">
          Put it together from clients, balancers, servers, caches and queues. Meanwhile finds the load at which it
          breaks, and the part that gives way first.
        </p>
        <div class="acts">
          <a class="button primary" href="#draw">
            Draw your own system
          </a>
          <OpenFile />
        </div>
      </div>
      <figure class="stage" aria-label="Example of a drawn system">
        <div class="sketch">
          {setting && <LiveSystem setting={setting} time="average" isMoving={false} warnings={warnings} />}
        </div>
        <figcaption>
          <strong>
            Breaks at {breaking.mean} ± {breaking.halfWidth} requests per second.
          </strong>{' '}
          From there on, 1 answer in 100 takes longer than {breaking.latency.replace('ms', '\u00A0ms')}. Requests wait
          longer for a web server than for the database.
        </figcaption>
      </figure>
    </section>
  )
}

/** Opens a study file of the user's. */
function OpenFile() {
  const picker = useRef<HTMLInputElement>(null)
  const [problem, setProblem] = useState<string | undefined>()
  const open = async (): Promise<void> => {
    const file = picker.current!.files?.[0]
    // The same file can be chosen again once it is mended.
    picker.current!.value = ''
    try {
      if (file !== undefined) location.hash = await addressOfFile(file)
    } catch (error) {
      setProblem((error as Error).message)
    }
  }
  return (
    <>
      <button type="button" class="button" onClick={() => picker.current!.click()}>
        Open a file
      </button>
      <input ref={picker} type="file" accept=".yaml,.yml,.json" hidden onChange={() => void open()} />
      {problem !== undefined && (
        <p class="small" role="alert">
          {problem}
        </p>
      )}
    </>
  )
}

/** Bytes. Studies have a few thousand, and an address has to hold the file. */
const largest = 1_000_000

/**
 * The address that opens a study file: a system as a drawing, which also shows what is wrong in its text, and a model on its page.
 * @throws when the file is no study
 */
export async function addressOfFile(file: File): Promise<string> {
  if (file.size > largest) throw new Error(`${file.name} is too large for a study file: expected at most 1 MB.`)
  const text = await file.text()
  const content = await readLink(linkTo(text))
  if (content === undefined ? /^system:/m.test(text) : 'system' in content) return linkTo(text, 'drawing')
  if (content !== undefined && 'model' in content) return linkTo(text)
  throw new Error(`${file.name} is not a study file: expected valid YAML with the key "system" or "model".`)
}
