/**
 * The frame around every page: the header, the footer, and the message for an unknown address.
 * These components hold no state. `../page.tsx` arranges them, and `../navigation.ts` follows the address.
 * @module
 */
import overview from 'virtual:overview'
import { OpenFile } from '../open-file.tsx'
import './shell.css'

interface HeaderProps {
  readonly isHome: boolean
  readonly isDocs: boolean
  readonly onModels: () => void
  readonly onSkip: () => void
}

/** The top of every page. */
export function Header({ isHome, isDocs, onModels, onSkip }: HeaderProps) {
  // The address says which page is shown, so the link must not change it.
  const skip = (event: Event): void => {
    event.preventDefault()
    onSkip()
  }
  return (
    <header class="site-header">
      <a class="skip" href="#main" onClick={skip}>
        Skip to the content
      </a>
      <div class="wrap">
        <a class="brand" href="#">
          <svg width="22" height="22" aria-hidden="true" fill="none" stroke-width="3" stroke-linecap="round">
            <path d="M3 7h9" stroke="currentColor" />
            <path d="M10 15h9" stroke="var(--accent)" />
            <path d="M17.5 7h1.5M3 15h1.5" stroke="var(--edge)" />
          </svg>
          Meanwhile
        </a>
        <span class="what">A simulator for distributed systems</span>
        <nav aria-label="Main">
          <a href="#" aria-current={isHome ? 'page' : undefined}>
            Home
          </a>
          <button type="button" class="models" aria-haspopup="dialog" aria-keyshortcuts="/" onClick={onModels}>
            Models <span class="count">{overview.topics.reduce((sum, { count }) => sum + count, 0)}</span>
            <svg width="10" height="10" aria-hidden="true" fill="none" stroke="currentColor" stroke-width="1.5">
              <path d="M2 3.5 5 6.5 8 3.5" />
            </svg>
          </button>
          <a href="#docs/index" aria-current={isDocs ? 'true' : undefined}>
            <span class="long">Documentation</span>
            <span class="short">Docs</span>
          </a>
        </nav>
        <a class="button" href="#draw" aria-label="Draw your own system">
          <span>
            Draw<span class="long"> your own system</span>
          </span>
        </a>
      </div>
    </header>
  )
}

/** The end of every page. */
export function Footer() {
  return (
    <footer class="site-footer">
      <div class="wrap">
        <span>Meanwhile {overview.version}. Everything runs on your computer; nothing is sent anywhere.</span>
        <OpenFile />
        <a href="#docs/index">Documentation</a>
        <a href="#docs/studies/methodology">How the numbers are made</a>
        <a href="#docs/README">About the project</a>
        <a href="#docs/LICENSE">Licence</a>
      </div>
    </footer>
  )
}

interface NotFoundProps {
  readonly hash: string
  readonly onModels: () => void
}

/** For an address that names nothing, or has lost its end. */
export function NotFound({ hash, onModels }: NotFoundProps) {
  const isCut = hash.startsWith('#study=')
  return (
    <section class="not-found">
      <h1>{isCut ? 'This link is incomplete' : 'There is no such page'}</h1>
      <p class="quiet" role="alert">
        {isCut ? (
          'A part of it is missing. Chat and mail programs often cut long links: copy all of it, or ask for the study file.'
        ) : (
          <>
            No incident, model or page is called <code>{hash.slice(1).split('?')[0]!.slice(0, 80)}</code>.
          </>
        )}
      </p>
      <p class="acts">
        <button type="button" class="button primary" onClick={onModels}>
          Search models
        </button>
        <a class="button" href="#">
          See the incidents
        </a>
      </p>
    </section>
  )
}
