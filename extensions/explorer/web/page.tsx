/**
 * The explorer: a static Preact page on which studies run in Web Workers, with the code of the command line.
 * The URL hash selects what is shown (`navigation.ts`): the home page (`home/`), a study (`subject/`), the editor
 * (`draw/`) or the documentation (`docs/`). The last three are loaded on demand.
 * A study becomes one checked `Setting` (`setting/`). Its views take that setting, and get their runs from `runs/`:
 * `stage/`, `system/` and `watch/` show single runs, `findings/` the estimates, `limit/` the highest load and its
 * cause, and `sweep/` charts over a parameter.
 * A folder imports only those before it in the list in .ci/architecture.test.ts. CSS is bundled in the order of the
 * imports, so reordering them can change which rule wins.
 * Tests in Node cannot import .tsx files, so logic that they test stays in .ts files.
 * @module
 */
import { render } from 'preact'
import { useEffect, useRef } from 'preact/hooks'
import './page.css'
import { isDocs, OpenDocs } from './docs/open-docs.tsx'
import { OpenDraw } from './draw/open-draw.tsx'
import { Home } from './home/home.tsx'
import { NotLoaded } from './not-loaded.tsx'
import { useAwaited } from './use-awaited.ts'
import { ModelsPanel, usePanel } from './search/models-panel.tsx'
import { Files } from './shell/files.tsx'
import { Footer, Header, NotFound } from './shell/shell.tsx'
import { type CurrentPage, useArrival, useCurrentPage } from './navigation.ts'

function titleOf({ hash, study }: CurrentPage): string {
  if (hash === '') return 'Meanwhile: see where a distributed system breaks'
  return `${study?.lesson?.name ?? study?.title ?? (study ? 'Your study' : 'No such page')} – Meanwhile`
}

/** Loads the component for studies, in parallel with the study itself, at every address but the home page. */
function useSubject(): typeof import('./subject/subject.tsx').Subject | undefined {
  const isWanted = location.hash !== ''
  const load = async () => {
    const Subject = isWanted
      ? await import('./subject/subject.tsx').then(
          (one) => one.Subject,
          () => NotLoaded,
        )
      : undefined
    return { Subject }
  }
  return useAwaited(load, [isWanted])?.Subject
}

/** What the address names, between header and footer. */
function Page() {
  const page = useCurrentPage()
  const { hash = '', shows, study } = page ?? {}
  const Subject = useSubject()
  const main = useRef<HTMLElement>(null)
  const [opening, openPanel] = usePanel()
  const isHome = page !== undefined && hash === ''
  useEffect(() => {
    // The editor and the documentation set their own.
    if (page !== undefined && shows !== 'drawing' && !isDocs(hash)) document.title = titleOf(page)
  }, [page])
  useArrival(page, main)
  const onModels = (): void => openPanel()
  const notFound = <NotFound {...{ hash, onModels }} />
  const docs = <OpenDocs {...{ hash, onSearch: onModels }}>{notFound}</OpenDocs>
  return (
    <>
      <Header {...{ isHome, onModels }} isDocs={isDocs(hash)} onSkip={() => main.current!.focus()} />
      <main ref={main} id="main" class="wrap" tabIndex={-1}>
        <Files hash={hash} />
        {isHome && <Home onModels={openPanel} />}
        {shows === 'other' && !isHome && (isDocs(hash) ? docs : notFound)}
        {shows === 'drawing' && <OpenDraw key={page} hash={hash} />}
        {study && Subject && <Subject key={page} given={study} hash={hash} />}
      </main>
      <Footer />
      {opening && <ModelsPanel opening={opening} />}
    </>
  )
}

render(<Page />, document.getElementById('page')!)
