import type { ComponentChildren } from 'preact'
import { useEffect, useMemo, useRef, useState } from 'preact/hooks'
import type { History } from '../../experiments/explorer/watch/history.ts'
import { newWorker } from '../runs/node-worker.ts'
import type { Clock } from '../stage/clock.ts'
import { prefersStillness } from '../stage/use-clock.ts'
import type { Setting } from '../setting/setting.ts'
import { spanOf } from './model-run.ts'
import { fading } from './time-window.ts'
import { rest } from './use-history.ts'
import { type Sight, ViewFollower } from './view-follower.ts'
import { hasView, View } from './view.tsx'

interface LiveViewProps {
  readonly setting: Setting
  /** Of this setting; undefined until it is there. */
  readonly history: History | undefined
  readonly clock: Clock
  /** Is told whether the model has a view at all. */
  readonly onKnown: (hasView: boolean) => void
  /** What stands in its place where the model has no view. */
  readonly children: ComponentChildren
}

/** The nodes, messages or servers of a model at the play head. */
export function LiveView({ setting, history, clock, onKnown, children }: LiveViewProps) {
  const { key } = setting
  const [sight, setSight] = useState<(Sight & { readonly key: string }) | undefined>()
  const follower = useRef<ViewFollower | undefined>(undefined)
  useEffect(() => {
    const timer = setTimeout(() => {
      follower.current = new ViewFollower({
        worker: newWorker('watch', false),
        run: { study: JSON.stringify(setting.study.content), replication: setting.replication ?? 0 },
        clock,
        isStill: prefersStillness(),
        onSight: (next) => setSight({ ...next, key }),
      })
    }, rest)
    return () => {
      clearTimeout(timer)
      follower.current?.close()
      follower.current = undefined
    }
  }, [key])
  const isThere = sight && hasView(sight.frame)
  useEffect(() => void (isThere !== undefined && onKnown(isThere)), [isThere])
  // It does not grow with the rows of a pool: the run remembers nothing from before the stretch that was asked for.
  const span = useMemo(
    () => (history && sight?.key === key ? spanOf(history, sight.frame) : undefined),
    [history, sight?.key, key],
  )
  useEffect(() => follower.current?.setSpan(span), [span, sight?.key])
  if (sight === undefined) return <div class="above" />
  if (!isThere) return <div class="above">{children}</div>
  const isOld = sight.key !== key || sight.isBehind
  return (
    <div class={isOld ? 'above old' : 'above'} aria-busy={isOld}>
      <View frame={sight.frame} window={sight.window} underWay={fading * clock.speed} isCompact />
    </div>
  )
}
