import { order } from '../design/two-level.ts'
import { inEachChart } from './chart-rules.ts'
import { fewOf, type LintRule } from './rule.ts'

/** Points for each factor below which a space-filling design leaves holes. */
const pointsPerFactor = 10
const fewestTrajectories = 4

export const designRules: readonly LintRule[] = [
  {
    code: 'constant-factor',
    severity: 'error',
    why: 'A factor with one level can have no effect: the study does not ask what it seems to ask.',
    find({ study }, report) {
      for (const { name, levels } of study.description.factors)
        if (levels.length === 1) report(['vary', name], `"${name}" has one level; put it under "fix" or give it more.`)
    },
  },
  {
    code: 'unused-level',
    severity: 'warning',
    why: 'A level that no design point has was planned and is not studied.',
    find({ study }, report) {
      for (const { name, levels } of study.description.factors) {
        const used = new Set(study.points.map((point) => point[name]))
        const unused = levels.filter((level) => !used.has(level)).map(study.model.parameters[name]!.format)
        if (unused.length > 0)
          report(['vary', name], `No design point has ${name} = ${fewOf(unused)}; "where" or "skip" took them all.`)
      }
    },
  },
  {
    code: 'idle-where',
    severity: 'warning',
    why: 'A condition that excludes nothing is a slip: a wrong unit, or a factor that was renamed.',
    find({ study: { content, design } }, report) {
      if (content.where !== undefined && design.excluded === 0)
        report(['where'], `"where" excludes none of the ${design.candidates} points; correct or remove it.`)
    },
  },
  {
    code: 'one-at-a-time-interaction',
    severity: 'warning',
    why: 'Varying one factor at a time cannot show interactions: whatever two factors do together is taken for granted to be nothing.',
    find: inEachChart(({ id, by, facet }, report, { design }) => {
      if (design.kind === 'one-at-a-time' && design.axes.length > 1 && (by ?? facet) !== undefined)
        report([], `Chart "${id}" crosses factors that the design never varied together; use "full" or "2k".`)
    }),
  },
  {
    code: 'confounded-effects',
    severity: 'warning',
    why: 'In a fraction of resolution III every main effect is mixed with interactions of two factors.',
    find({ study }, report) {
      const { twoLevel } = study.design
      if (twoLevel === undefined || twoLevel.resolution > 3) return
      const shortest = twoLevel.words.filter((word) => order(word) === 3).length
      const text = `The fraction has resolution III (${shortest} words of three factors); halve once less for IV, or trust main effects only.`
      report(['design'], text)
    },
  },
  {
    code: 'uneven-sobol',
    severity: 'warning',
    why: 'A Sobol sequence is balanced only at powers of two.',
    find({ study }, report) {
      const { kind, candidates } = study.design
      if (kind !== 'sobol' || order(candidates) === 1) return
      const below = 2 ** Math.floor(Math.log2(candidates))
      report(['design'], `The design has ${candidates} points; take ${below} or ${2 * below}.`)
    },
  },
  {
    code: 'few-samples',
    severity: 'warning',
    why: 'With few points a sampled design leaves most of the space unseen, and a screening confuses chance with effect.',
    find({ study }, report) {
      const { kind, candidates, axes } = study.design
      const trajectories = candidates / (axes.length + 1)
      if (kind === 'morris' && trajectories < fewestTrajectories)
        report(['design'], `There are ${trajectories} trajectories; take ${fewestTrajectories} at least, 10 by habit.`)
      const wanted = pointsPerFactor * axes.length
      if ((kind === 'lhs' || kind === 'sobol') && candidates < wanted)
        report(['design'], `There are ${candidates} points for ${axes.length} factors; take ${wanted} or more.`)
    },
  },
  {
    code: 'repeated-points',
    severity: 'warning',
    why: 'Rows of a sampled design that fall on one point sample less than they say.',
    find({ study }, report) {
      const { kind, repeated, candidates } = study.design
      // A Morris trajectory may well come back to a grid point.
      if (repeated === 0 || kind === 'morris' || repeated < candidates / 10) return
      const text = `${repeated} of ${candidates} rows fall on points that are there already; the factors have too few levels for so many points.`
      report(['design'], text)
    },
  },
]
