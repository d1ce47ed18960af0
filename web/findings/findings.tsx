import type { ComponentChildren } from 'preact'
import { Estimates } from './estimates.tsx'
import './findings.css'
import type { Setting } from '../setting/setting.ts'
import { Share } from './share.tsx'
import type { Compared } from './use-compared.ts'

interface FindingsProps {
  readonly setting: Setting
  readonly compared: Compared
  /** The metrics that are always shown. */
  readonly first: readonly string[]
  /** The part of the address that brings the page back. */
  readonly link: string
  /** Makes this setting the one that others are compared with; absent where it is that already. */
  readonly onKeep: (() => void) | undefined
  readonly sweep: ComponentChildren
  /** Further buttons of *Share and export*. */
  readonly children?: ComponentChildren
}

/** The lower half of a page: estimates, sweep, and what can be taken along. */
export function Findings({ setting, compared, first, link, onKeep, sweep, children }: FindingsProps) {
  return (
    <div class="findings">
      <Estimates {...{ compared, first }}>
        {onKeep && (
          <button type="button" class="button plain" onClick={onKeep}>
            Compare further changes with this setting
          </button>
        )}
      </Estimates>
      {sweep}
      <Share {...{ setting, link }} results={compared.results}>
        {children}
      </Share>
    </div>
  )
}
