import { useEffect, useState } from 'preact/hooks'
import { baseOf } from '../experiments/explorer/view-link.ts'
import { readLink } from '../experiments/study/study-link.ts'
import type { Content } from './catalogue.ts'

/** The bundled studies, each loaded when it is opened. */
const studies = import.meta.glob<Content>('../experiments/studies/*/*.yaml', { import: 'default' })

/** The study that an address names, or brings along. */
const studyAt = async (base: string): Promise<Content | undefined> =>
  ((await readLink(base)) as Content | undefined) ?? (await studies[`../experiments/studies/${base.slice(1)}.yaml`]?.())

/** What an address stands for: a study, a drawing, or another page such as the first. */
export interface Place {
  readonly hash: string
  readonly shows: 'other' | 'drawing' | 'study'
  readonly study?: Content | undefined
}

/** The place that is shown: the one before stays until the next can be. */
export function usePlace(): Place | undefined {
  const [place, setPlace] = useState<Place | undefined>()
  useEffect(() => {
    const follow = async (): Promise<void> => {
      const { hash } = location
      const study = await studyAt(baseOf(hash))
      const shows = study !== undefined ? 'study' : /^#draw([=?]|$)/.test(hash) ? 'drawing' : 'other'
      if (hash === location.hash) setPlace({ hash, shows, study })
    }
    const go = (): void => void follow()
    go()
    addEventListener('hashchange', go)
    return () => removeEventListener('hashchange', go)
  }, [])
  return place
}
