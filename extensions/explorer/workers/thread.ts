// A thread that does for a system with code what the workers of a page do for other systems. It has one model, and reads no file that a message names.
import { parentPort, workerData } from 'node:worker_threads'
import type { RunRecord } from '../../../analysis/record.ts'
import { takeFiles } from '../../../models/framework/parameters/data/input-texts.ts'
import { loadModel } from '../../../models/framework/catalogue/registry.ts'
import { isHidden } from '../../../experiments/inputs/hidden-values.ts'
import { type RunSpec, withoutFiles } from '../../../experiments/study/design/plan.ts'
import { withFreeFactors } from '../../../experiments/study/factors/free-factors.ts'
import { outsidePromises } from '../../../experiments/run/executor/execute-run.ts'
import { holding, studyOfObject } from '../../../experiments/study/study-object.ts'
import type { Study, StudyLibrary } from '../../../experiments/study/study.ts'
import { importPolicy, withPoliciesOfRuns } from '../../../experiments/inputs/user-model/policy-file.ts'
import { policyPaths } from '../../../experiments/study/policies.ts'
import type { OwnFile } from './own-file.ts'
import { brokenFrame, type Frame, messageOf, messageText, type Order } from './protocol.ts'
import { record } from './recording/record.ts'
import type { RecordingReply, RecordingTask } from './recording/recording.ts'
import { runTask, type Task } from './run-task.ts'
import { Watcher } from './watcher.ts'
import { withFieldsOfRun } from '../../../models/framework/model/fields.ts'
import type { Model } from '../../../models/framework/model/definition.ts'

/** The model that a thread is started with. */
export interface ThreadModel {
  readonly name: string
  /** See `Model.program`. */
  readonly program: string
  readonly policies: readonly OwnFile[]
  /** The texts of the program and the policies, by their values. */
  readonly files: Readonly<Record<string, string>>
}

/** What a thread sends: any number of reports on a message, then its answer. */
export interface ThreadReply {
  readonly text: string
  readonly isLast: boolean
}

const { name, program, policies, files } = workerData as ThreadModel
takeFiles(files)
const model = await loadModel(name, program)
const watcher = new Watcher()
let known: { readonly text: string; readonly study: Study } | undefined

const send = (message: object, isLast: boolean): void =>
  parentPort!.postMessage({ text: messageText(message), isLast } satisfies ThreadReply, [])

const modelOf = async ({ free, parameters }: RunSpec): Promise<Model> =>
  withFieldsOfRun(await withPoliciesOfRuns(withFreeFactors(model, free), [parameters]), parameters)

const library: StudyLibrary = {
  ...holding(model),
  loadPolicy: (path) => importPolicy(policies.find((one) => one.name === path)!.file),
}

/** The user may give a variable another value on the page. */
function takeVariables({ files: sent = {} }: RunSpec): void {
  takeFiles(Object.fromEntries(Object.entries(sent).filter(([value]) => isHidden(value))))
}

async function run({ spec }: Task): Promise<RunRecord> {
  const whole = await modelOf(spec)
  return await outsidePromises(model, () => runTask(whole, withoutFiles(spec), (report) => send(report, false)))
}

async function recordRun({ spec }: RecordingTask): Promise<RecordingReply> {
  const whole = await modelOf(spec)
  const recording = await outsidePromises(model, () =>
    record(whole, withoutFiles(spec), (soFar) => send({ recording: soFar, isLast: false }, false)),
  )
  return { recording, isLast: true }
}

async function follow(order: Order): Promise<Frame> {
  if (known?.text !== order.study) {
    const content = JSON.parse(order.study) as Study['content']
    // The system and its faults are in the model, but not the policies that it names.
    const { system: _, faults: _faults, defaults: _defaults, zones: _zones, ...rest } = content
    const subject = { ...rest, fix: { ...Object.fromEntries(policyPaths(content, model)), ...rest.fix } }
    known = { text: order.study, study: await studyOfObject({ ...subject, model }, library) }
  }
  const { study } = known
  return await outsidePromises(model, () => watcher.follow(study, order))
}

parentPort!.on('message', async (text: string) => {
  const message = messageOf(text) as Task | RecordingTask | Order
  if ('spec' in message) takeVariables(message.spec)
  if ('records' in message) return send(await recordRun(message), true)
  send(await ('spec' in message ? run(message) : follow(message).catch(brokenFrame)), true)
})
