import { existsSync, readdirSync, readFileSync } from 'node:fs'
import { join, relative } from 'node:path'
import { hasFlag } from '../../../analysis/flags.ts'
import { parseSummary } from '../../../analysis/csv/summary-text.ts'
import { studentQuantile } from '../../../analysis/statistics/student-t.ts'
import { pointsOf } from '../../../experiments/study/design/plan.ts'
import { packageRoot } from '../../../models/framework/package-root.ts'
import { bundledStudies } from '../../../experiments/study/files/bundled.ts'
import { loadStudy } from '../../../experiments/study/files/load-study.ts'
import type { SummaryRow } from '../../../analysis/summary.ts'
import { resolveParameters } from '../../../models/framework/model/resolve.ts'
import type { Formulas } from '../../../models/framework/solver/answer.ts'
import { solveSystem } from '../../../models/framework/solver/solve.ts'
import { type Pair, simulatedPairs } from './agreement.ts'

/** The studies of systems that come with the package, then the examples, which include those of the README. */
export function bundledSystems(): string[] {
  const inFolder = (folder: string): string[] =>
    readdirSync(join(packageRoot, folder)).flatMap((file) =>
      file.endsWith('.yaml') ? join(packageRoot, folder, file) : [],
    )
  const isOneSystem = (text: string): boolean => /^(system:|model: parts\/)/m.test(text) && !/^variants:/m.test(text)
  const studies = bundledStudies().filter(({ file }) => isOneSystem(readFileSync(file, 'utf8')))
  const others = [...inFolder('examples'), ...inFolder('bench/real-systems/measured/studies')]
  return [...studies.map(({ name }) => name), ...others.filter((file) => /^system:/m.test(readFileSync(file, 'utf8')))]
}

/** How far the formulas apply to a study, and their values beside its published estimates or, without these, new ones. */
export async function compareStudy(name: string): Promise<{ points: number; answered: number; pairs: Pair[] }> {
  const study = await loadStudy(name)
  const { model, description } = study
  const percentiles = description.metrics.map((metric) => metric.name)
  const solved = pointsOf(study).flatMap((point) => {
    const formulas = solveSystem(model, resolveParameters(model, point.parameters).resolved, { percentiles })
    return formulas === undefined ? [] : { ...point, formulas }
  })
  const answered = solved.filter(({ formulas }) => Object.keys(formulas.values).length > 0)
  const file = join(packageRoot, 'results/published', name, 'summary.csv')
  const published = existsSync(file) ? parseSummary(readFileSync(file, 'utf8'), file) : undefined
  const pairs = answered.flatMap(({ id, parameters, formulas }) => {
    const point = description.factors.map((factor) => `${factor.name}=${parameters[factor.name]}`).join(' ')
    const rows = published?.filter((row) => row.point === id)
    // Runs that are flagged as too short for their load do not estimate the long run: they are made again, ten times as long.
    const longer = rows?.some(({ flags }) => hasFlag(flags, 'SHORT')) === true ? 10 : 1
    if (rows !== undefined && longer === 1) return publishedPairs(rows, formulas).map((pair) => ({ ...pair, point }))
    const window = { warmUp: longer * description.warmUp, horizon: longer * description.horizon }
    const system = published === undefined ? relative(packageRoot, name) : name
    return simulatedPairs({ system, point, model, parameters, ...window }, formulas)
  })
  return { points: solved.length, answered: answered.length, pairs }
}

function publishedPairs(rows: readonly SummaryRow[], { values }: Formulas): Omit<Pair, 'point'>[] {
  return rows.flatMap(({ study, metric, method, estimate, low, high, confidence, replications }) => {
    if (!Object.hasOwn(values, metric) || method === 'theory' || Number.isNaN(estimate)) return []
    const standardError = high > low ? (high - low) / 2 / studentQuantile((1 + confidence) / 2, replications - 1) : 0
    return { system: study, metric, formula: values[metric]!, estimate, standardError, replications }
  })
}
