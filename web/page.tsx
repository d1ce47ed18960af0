import { render } from 'preact'
import { useEffect, useRef } from 'preact/hooks'
import './page.css'
import { OpenDraw } from './draw/open-draw.tsx'
import { Home } from './home/home.tsx'
import { ModelsPanel } from './search/models-panel.tsx'
import { usePanel } from './search/use-panel.ts'
import { Footer } from './shell/footer.tsx'
import { Header } from './shell/header.tsx'
import { NotFound } from './shell/not-found.tsx'
import { useArrival } from './shell/use-arrival.ts'
import { Subject } from './subject/subject.tsx'
import { usePlace } from './use-place.ts'

const homeTitle = document.title

/** What the address names, between header and footer. */
function Page() {
  const place = usePlace()
  const { hash = '', shows, study } = place ?? {}
  const main = useRef<HTMLElement>(null)
  const [opening, openPanel] = usePanel()
  const isHome = place !== undefined && hash === ''
  const isMissing = shows === 'gallery' && !isHome
  const title = isMissing
    ? 'No such page'
    : shows === 'drawing'
      ? 'Draw a system'
      : (study?.lesson?.name ?? study?.title)
  useEffect(() => {
    document.title = title === undefined ? homeTitle : `${title} – Meanwhile`
  }, [title])
  useArrival(place?.hash, main)
  const onModels = (): void => openPanel()
  return (
    <>
      <Header {...{ isHome, onModels }} onSkip={() => main.current!.focus()} />
      <main ref={main} id="main" class="wrap" tabIndex={-1}>
        {isHome && <Home onModels={openPanel} />}
        {isMissing && <NotFound {...{ hash, onModels }} />}
        {shows === 'drawing' && <OpenDraw hash={hash} />}
        {study && <Subject key={hash} given={study} hash={hash} />}
      </main>
      <Footer />
      {opening && <ModelsPanel opening={opening} />}
    </>
  )
}

render(<Page />, document.getElementById('page')!)
