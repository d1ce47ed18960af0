import { OpenFile } from '../open-file.tsx'
import { useSetting } from '../setting/use-setting.ts'
import { LiveSystem } from '../system/live-system.tsx'
import { breaking, example } from './example.ts'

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
