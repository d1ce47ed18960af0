import { calibrationDoubts } from '../../study/calibrated.ts'
import { studyDoubts } from '../../study/doubts.ts'
import type { LintRule } from './rule.ts'

export const beyondCalibration: LintRule = {
  code: 'beyond-calibration',
  severity: 'warning',
  why: 'A calibrated model describes the real system only if it fits, and only as far as the measurements reach.',
  find({ study }, report) {
    for (const text of studyDoubts(study, calibrationDoubts)) report(['calibrated'], text)
  },
}
