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
