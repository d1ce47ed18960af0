import { writeWholeFile } from '../../../analysis/atomic-file.ts'
import { quantileChart } from '../../../analysis/chart/quantile-chart.ts'
import type { Fit } from '../../../analysis/fit/fit-laws.ts'
import { quantilePairs } from '../../../analysis/fit/quantile-pairs.ts'

/** Writes a Q-Q plot of the best fit; the file's extension selects the format. */
export async function drawQuantiles(
  file: string,
  { name, law, unit, fit }: { name: string; law: string; unit: string; fit: Fit },
): Promise<void> {
  const svg = await quantileChart({ name, law, unit, pairs: quantilePairs(fit.candidates[0]!, fit.sample) })
  if (/\.png$/i.test(file)) {
    const { renderPng } = await import('../../../analysis/chart/files/png.ts')
    writeWholeFile(file, await renderPng(svg))
  } else if (/\.pdf$/i.test(file)) {
    const { renderPdf } = await import('../../../analysis/chart/files/pdf.ts')
    writeWholeFile(file, await renderPdf(svg, `${name} against ${law}`, 'Q-Q plot'))
  } else writeWholeFile(file, svg)
}
