import { readFileSync } from 'node:fs'
import { join } from 'node:path'
import { parse } from 'yaml'
import { planOf } from '../../../../experiments/study/design/plan.ts'
import { runSpec } from '../../../../experiments/run/executor/run-spec.ts'
import { record } from '../../workers/recording/record.ts'
import type { Content } from '../catalogue.ts'
import { studyOf } from '../runs/library.ts'
import { oneSetting, withValue } from '../setting/contents.ts'
import { type HomeRun, seriesSpecs } from './run.ts'

const folder = join(import.meta.dirname, '../../../..', 'experiments', 'studies', 'systems')

/** The first replication of the retry storm with 1, 2 and 3 attempts. It runs in Node, when the page is built. */
async function makeHomeRuns(): Promise<HomeRun[]> {
  const storm = parse(readFileSync(join(folder, 'retry-storm.yaml'), 'utf8'), { merge: true }) as Content
  const runs: HomeRun[] = []
  for (const attempts of [1, 2, 3]) {
    const content = withValue(storm, 'retry.attempts', attempts)
    const study = await studyOf(oneSetting(content))
    const series = runSpec(study.model, seriesSpecs(study)[0]!).series!
    runs.push({ content, series, recording: record(study.model, planOf(study).specs[0]!) })
  }
  return runs
}

// ../build/home-runs-module.ts bundles this file, and imports it for this value.
export default await makeHomeRuns()
