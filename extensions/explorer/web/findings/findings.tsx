/**
 * The numeric results of one setting: estimates with confidence intervals, formulas, and export.
 * `use-compared.ts` runs the setting and then its baseline. `summary-rows.ts` reads one metric from the results, with
 * its paired difference from the baseline. `estimates.tsx` shows the table, `glance.tsx` the main metric, and
 * `by-formula.tsx` the answer that needs no run. `share.tsx` offers the link and the files; `study-file.ts` keeps their comments.
 * The statistics come from analysis/, so the numbers equal those of the command line.
 * @module
 */
import type { ComponentChildren } from 'preact'
import { useState } from 'preact/hooks'
import { Estimates } from './estimates.tsx'
import './findings.css'
import type { Setting } from '../setting/setting.ts'
import { type Files, Share } from './share.tsx'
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
  /** The text of the user's study file, and whether it is the setting: see `Share`. */
  readonly text: string | undefined
  readonly savesText?: boolean
  readonly sweep: (onFiles: (files: Files | undefined) => void) => ComponentChildren
  /** Further buttons of *Share and export*. */
  readonly children?: ComponentChildren
}

/** The lower half of a page: estimates, sweep, and what can be taken along. */
export function Findings(props: FindingsProps) {
  const { setting, compared, first, link, text, savesText = false, onKeep, sweep, children } = props
  const [files, setFiles] = useState<Files | undefined>()
  return (
    <div class="findings">
      <Estimates {...{ compared, first }}>
        {onKeep && (
          <button type="button" class="button plain" onClick={onKeep}>
            Compare further changes with this setting
          </button>
        )}
      </Estimates>
      {sweep(setFiles)}
      <Share {...{ setting, link, text, savesText }} sweep={files} results={compared.results}>
        {children}
      </Share>
    </div>
  )
}
