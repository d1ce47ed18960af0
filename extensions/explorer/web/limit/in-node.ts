// Test helpers for the limit search and the diagnosis: small systems, run in this thread instead of in web workers.

import type { Executor } from '../../../../experiments/run/executor/executor.ts'
import { runSpec } from '../../../../experiments/run/executor/run-spec.ts'
import type { Shortfall } from '../../../capacity/diagnose/remedies.ts'
import { planOf } from '../../../../experiments/study/design/plan.ts'
import type { Model } from '../../../../models/framework/model/definition.ts'
import type { Content } from '../catalogue.ts'
import { settingOf } from '../setting/use-setting.ts'
import { type LimitQuestion, usualQuestion } from './breaking-point.ts'
import { shortfallOf } from './shortfall.ts'

/** Does runs in this thread, for tests. */
export const executorOf = (model: Model): Executor => ({
  async *execute(specs, signal) {
    for (const spec of specs) if (signal?.aborted !== true) yield runSpec(model, spec)
  },
})

/** A system with short runs. */
export const systemOf = (system: NonNullable<Content['system']>, more: Partial<Content> = {}): Content => ({
  title: 'Test',
  system,
  run: { warmUp: '10s', horizon: '40s', replications: 2 },
  ...more,
})

/** Clients, a retry and a database that handles 30 calls per second and is slow from 2 s to 12 s. */
export const storm = (attempts: number): Content =>
  systemOf(
    {
      clients: { part: 'open-clients', rate: '12/s', calls: 'retry' },
      retry: { part: 'retry', attempts: 2, timeout: '1s', backoff: 'none', calls: 'database' },
      database: { part: 'station', servers: 3, work: '100ms' },
    },
    {
      faults: [{ kind: 'slow', part: 'database', by: 10, at: '2s', for: '10s' }],
      vary: { 'retry.attempts': [2, 3] },
      fix: { 'retry.attempts': attempts },
      run: { warmUp: '90s', horizon: '130s', replications: 3 },
    },
  )

export const questionOf = async (content: Content): Promise<LimitQuestion> => usualQuestion(await settingOf(content))!

/** Runs a setting, and holds it against its usual objective. */
export async function examined(content: Content): Promise<Shortfall> {
  const { setting, objective } = await questionOf(content)
  const runs = planOf(setting.study).specs.map((spec) => runSpec(setting.study.model, spec))
  return shortfallOf(setting, runs, objective)
}
