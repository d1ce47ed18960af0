import { useState } from 'preact/hooks'
import type { Results } from '../../experiments/programs/results.ts'
import { linkTo } from '../../experiments/study/study-link.ts'
import type { PlainValue } from '../../models/contract/parameter.ts'
import { followInAddress } from '../address.ts'
import type { Content } from '../catalogue.ts'
import { DrawThis } from '../draw/draw-this.tsx'
import { LessonView } from '../lessons/lesson.tsx'
import { useLimit } from '../limit/use-limit.ts'
import { WhereItBreaks } from '../limit/where-it-breaks.tsx'
import { Why } from '../limit/why.tsx'
import { useExplored } from '../runs/use-explored.ts'
import { withValue } from '../settings.ts'
import { Stage } from '../stage/stage.tsx'
import { Controls } from '../views/controls.tsx'
import { Outcome } from '../views/outcome.tsx'
import { Sweep } from '../sweep/sweep.tsx'
import { OpenWatch } from '../watch/open-watch.tsx'
import './subject.css'
import { useSetting } from './use-setting.ts'

/** One model or system: its setting, what the runs say of it, and how that changes over a range. */
export function Subject({ given }: { readonly given: Content }) {
  const [content, setContent] = useState(given)
  const [kept, setKept] = useState<Results | undefined>()
  const { setting } = useSetting(content)
  const { setting: story } = useSetting(given)
  const explored = useExplored(setting?.study.content as Content | undefined)
  const search = useLimit(setting)
  if (setting === undefined) return null
  const { study } = setting
  const { progress } = explored
  const baseline = story && story.key !== setting.key ? { ...story, label: 'before', otherLabel: 'now' } : undefined
  const change = (next: Content): void => {
    setContent(next)
    followInAddress(linkTo(next))
  }
  const set = (name: string, value: PlainValue): void => change(withValue(content, name, value))
  const side = (
    <div class="side">
      {content.lesson && <LessonView {...{ lesson: content.lesson, content, onTry: change }} />}
      <Controls model={study.model} fix={content.fix ?? {}} first={Object.keys(content.vary ?? {})} onChange={set} />
      <WhereItBreaks {...{ setting, search }} />
    </div>
  )
  return (
    <article>
      <h1>{content.title}</h1>
      {study.description.parts ? (
        <Stage {...{ setting, baseline, side }} />
      ) : (
        <div class="bench">
          <OpenWatch study={study} />
          {side}
        </div>
      )}
      <Why
        {...{ setting, search }}
        results={progress?.done === progress?.total ? progress?.results : undefined}
        onSet={set}
      />
      <Outcome
        {...{ explored, kept, onKeep: setKept }}
        setting={study.content as Content}
        first={content.measure ?? []}
      />
      <Sweep {...{ setting, given }} />
      {study.description.parts && <DrawThis study={study} content={content} />}
    </article>
  )
}
