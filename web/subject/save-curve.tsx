import { useState } from 'preact/hooks'
import { save } from '../save.ts'
import type { Setting } from '../setting/setting.ts'

interface SaveCurveProps {
  readonly setting: Setting
  readonly baseline: Setting | undefined
  /** The metric on the stage; undefined while that shows another setting. */
  readonly metric: string | undefined
}

/** Saves the curve of the stage as the command line draws it for papers. */
export function SaveCurve({ setting, baseline, metric }: SaveCurveProps) {
  const [isDrawing, setIsDrawing] = useState(false)
  const [problem, setProblem] = useState<string | undefined>()
  const draw = async (): Promise<void> => {
    setIsDrawing(true)
    setProblem(undefined)
    try {
      const { curveChart } = await import('../stage/curve-chart.ts')
      save('chart.svg', 'image/svg+xml', await curveChart(setting, metric!, baseline))
    } catch (error) {
      setProblem((error as Error).message)
    }
    setIsDrawing(false)
  }
  return (
    <>
      <button type="button" disabled={metric === undefined} onClick={() => isDrawing || void draw()}>
        {isDrawing ? 'Drawing …' : 'Chart (SVG)'}
      </button>
      {problem !== undefined && <span role="alert">{problem}</span>}
    </>
  )
}
