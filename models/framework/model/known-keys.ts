import type { OptionNames } from '../../../engine/index.ts'
import type { Metric } from '../metrics/metric.ts'
import type { Model } from './declaration.ts'
import type { Laws } from './laws.ts'
import type { RunLength } from '../run-length/run-length.ts'
import { didYouMeanInCode } from '../values/suggest.ts'

// The keys that a model, its laws, a metric and a run length may have. The types keep these lists complete.
export const ofModel: OptionNames<Model> = {
  name: true,
  title: true,
  source: true,
  copied: true,
  parameters: true,
  added: true,
  declaredHorizon: true,
  metrics: true,
  labels: true,
  groups: true,
  mainMetrics: true,
  specialMetrics: true,
  seenByClients: true,
  dependsOn: true,
  implies: true,
  eachFor: true,
  run: true,
  theory: true,
  laws: true,
  signs: true,
  system: true,
  network: true,
  operations: true,
  program: true,
  prepare: true,
  free: true,
  fieldOfPart: true,
  changesByFields: true,
  always: true,
  overloads: true,
  idle: true,
  lacks: true,
  timeless: true,
  ofWaits: true,
  chooses: true,
  check: true,
  build: true,
}
const ofMetric: OptionNames<Metric> = {
  unit: true,
  doc: true,
  quantile: true,
  proportion: true,
  ratio: true,
  pooledWith: true,
  kind: true,
  best: true,
  success: true,
  failure: true,
  wrong: true,
  by: true,
  andBy: true,
  byUnit: true,
  class: true,
  normalisedTime: true,
  optional: true,
  min: true,
  max: true,
  onRequest: true,
  needs: true,
  mayCountFailures: true,
  withinSlo: true,
}
export const ofLaws: OptionNames<Laws<never, string>> = {
  load: true,
  saturates: true,
  unbounded: true,
  endsAt: true,
  overrides: true,
  ends: true,
  outlastsWork: true,
  scripted: true,
  script: true,
  independent: true,
  causeRate: true,
  causesAtStart: true,
  trials: true,
  little: true,
  utilisation: true,
  flow: true,
  queues: true,
  slow: true,
  jobTimes: true,
  steadyRate: true,
  patience: true,
}
const ofRun: OptionNames<RunLength> = { warmUp: true, horizon: true, replications: true, seed: true, confidence: true }

/** Problems with unknown keys of a model, such as misspelt ones. */
export function unknownKeys(model: Model): string[] {
  const metrics = Object.entries(model.metrics)
  return [
    ...keyProblems('the model', model, ofModel),
    ...keyProblems('run', model.run, ofRun),
    ...keyProblems('laws', model.laws ?? {}, ofLaws),
    ...metrics.flatMap(([name, metric]) => keyProblems(`metric "${name}"`, metric, ofMetric)),
  ]
}

/** One sentence for each unknown key of an object. */
export function keyProblems(where: string, given: object, known: object): string[] {
  const names = Object.keys(known)
  return Object.keys(given)
    .filter((key) => !names.includes(key))
    .map((key) => {
      const hint = known === ofModel && key in ofRun ? ' Put it under run.' : didYouMeanInCode(key, names)
      return `${where} has no "${key}".${hint} It has: ${names.join(', ')}.`
    })
}
