import { render } from 'preact'
import { useEffect, useLayoutEffect, useRef } from 'preact/hooks'
import entries from 'virtual:catalogue'
import './page.css'
import { OpenDraw } from './draw/open-draw.tsx'
import { usePlace } from './use-place.ts'
import { Gallery } from './views/gallery.tsx'
import { Subject } from './subject/subject.tsx'

/** How the gallery was left, for whoever comes back to it. */
interface Left {
  readonly scrolled: number
  readonly focused: Element | null
}

/** A study where the address has one, otherwise the gallery. */
function Page() {
  const place = usePlace()
  const { hash = '', shows, study } = place ?? {}
  const main = useRef<HTMLElement>(null)
  const left = useRef<Left | undefined>(undefined)
  useEffect(() => {
    document.title = study === undefined ? 'Meanwhile' : `${study.title} – Meanwhile`
  }, [study?.title])
  // The browser takes all addresses for places on one page: it neither goes to the top of the next nor back to where one was.
  useLayoutEffect(() => {
    if (shows === undefined) return
    if (shows === 'gallery') {
      scrollTo(0, left.current?.scrolled ?? 0)
      if (left.current?.focused instanceof HTMLElement) left.current.focused.focus({ preventScroll: true })
      const leave = (): void => void (left.current = { scrolled: scrollY, focused: document.activeElement })
      addEventListener('hashchange', leave)
      return () => removeEventListener('hashchange', leave)
    }
    scrollTo(0, 0)
    if (left.current !== undefined) main.current?.focus({ preventScroll: true })
    return
  }, [hash, shows])
  return (
    <>
      <header>
        <a href="#">Meanwhile</a>
        <span>Distributed systems, simulated in your browser</span>
      </header>
      <main ref={main} tabIndex={-1}>
        {/* It keeps what was looked for in it. */}
        {(shows === 'gallery' || left.current !== undefined) && (
          <div hidden={shows !== 'gallery'}>
            {shows === 'gallery' && hash.length > 1 && (
              <p role="alert">This link is incomplete or names no study. Available studies:</p>
            )}
            <Gallery entries={entries} />
          </div>
        )}
        {shows === 'drawing' && <OpenDraw hash={hash} />}
        {study && <Subject key={hash} given={study} hash={hash} />}
      </main>
    </>
  )
}

render(<Page />, document.getElementById('page')!)
