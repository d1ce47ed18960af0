// The web worker of the pool. A `Task` is one run, answered with progress reports and then its record. A
// `RecordingTask` is answered with time series for the diagram of a system; a reply without any means that it has
// failed. A study alone has its code loaded in advance, and gets no reply.

import type { RunRecord } from '../../../../analysis/record.ts'
import { failedRun } from '../../../../experiments/run/executor/run-spec.ts'
import type { RecordingReply, RecordingTask } from '../../workers/recording/recording.ts'
import { runTask, type Task } from '../../workers/run-task.ts'
import type { Model } from '../../../../models/framework/model/definition.ts'
import type { Content } from '../catalogue.ts'
import { studyOf } from './library.ts'

const modelOf = async (study: string): Promise<Model> => (await studyOf(JSON.parse(study) as Content)).model

const run = ({ study, spec }: Task): Promise<RunRecord> =>
  modelOf(study).then(
    // oxlint-disable-next-line unicorn/require-post-message-target-origin -- as below
    (model) => runTask(model, spec, (report) => postMessage(report)),
    (error: Error) => failedRun(spec, error.message),
  )

async function recordRun({ study, spec }: RecordingTask): Promise<RecordingReply> {
  const [model, { record }] = await Promise.all([modelOf(study), import('../../workers/recording/record.ts')])
  // oxlint-disable-next-line unicorn/require-post-message-target-origin -- as below
  const report = (recording: RecordingReply['recording']): void => postMessage({ recording, isLast: false })
  const recording = record(model, spec, report)
  const services = Object.values(model.system!.parts).filter(({ part }) => part === 'service')
  if (recording.isPartial || services.length < 2) return { recording, isLast: true }
  report({ ...recording, isPartial: true })
  const { withCriticalPath } = await import('../../workers/recording/critical-path.ts')
  return { recording: withCriticalPath(recording, model, spec), isLast: true }
}

addEventListener('message', ({ data }: MessageEvent<Task | RecordingTask | Pick<Task, 'study'>>) => {
  if (!('spec' in data)) return void modelOf(data.study).catch(() => {})
  const reply = 'records' in data ? recordRun(data).catch(() => ({ isLast: true })) : run(data)
  // oxlint-disable-next-line unicorn/require-post-message-target-origin -- a worker has none
  void reply.then((message) => postMessage(message))
})
