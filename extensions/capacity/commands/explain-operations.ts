import { formatValue } from '../../../analysis/format.ts'
import { many } from '../../../analysis/words.ts'
import {
  activityOf,
  Breakdown,
  byTrouble,
  type Column,
  type Ended,
  latencyOf,
  MainActivity,
} from '../../../experiments/run/messages/breakdown.ts'
import type { MessageRecord, RecordListener } from '../../../models/framework/network/record/record.ts'
import type { Segment } from '../../../models/framework/network/record/steps.ts'
import { getOrInsert } from '../../../models/framework/values/maps.ts'
import type { RunSpec } from '../../../experiments/study/design/plan.ts'
import type { Model } from '../../../models/framework/model/definition.ts'
import { instant } from '../../../cli/commands/run/messages-file.ts'
import { watchRun } from '../../../cli/commands/run/watched-run.ts'
import { right, table, wrapped } from '../../../cli/terminal/table.ts'
import { toDigits } from '../../../models/framework/values/numbers.ts'

/** The most rows of a table, and the most lines of a critical path. */
const most = { rows: 14, steps: 12 }

const time = (seconds: number): string => formatValue(toDigits(seconds, 3), 's', 3)
const share = (part: number): string => (part < 0.001 ? '< 0.1 %' : formatValue(part, '%', 2))

/**
 * Makes a run, and says where the time of the operations went that ended after a time.
 * @param from s
 * @returns that text, and the messages that led to a failure
 */
export async function explainOperations(
  model: Model,
  spec: RunSpec,
  from: number,
): Promise<{ text: string; causes: string | undefined }> {
  const byName = new Map<string, Breakdown>()
  const lateReplies = new Map<string, MainActivity>()
  const drops = new Map<string, number>()
  let record!: MessageRecord
  const listen = (given: MessageRecord): RecordListener => {
    record = given
    record.countsFrom = from
    return {
      onLateReply: (name, path) => getOrInsert(lateReplies, name, () => new MainActivity()).add(path),
      onMessage({ name, fate, ended }) {
        const key = `"${name}" (${fate})`
        if (fate !== 'delivered' && ended >= from) drops.set(key, (drops.get(key) ?? 0) + 1)
      },
      onBegin: ({ name }) => void getOrInsert(byName, name, () => new Breakdown()),
      onOperation: (operation, path) => operation.end >= from && byName.get(operation.name)!.add({ operation, path }),
    }
  }
  const { failure, interrupted, causes } = await watchRun(spec, { recorded: { model, listen } })
  if (interrupted !== undefined) throw interrupted
  if (failure !== undefined) return { text: `The operations could not be followed: ${failure}`, causes }
  const parts = [...byName]
    .sort(([, a], [, b]) => byTrouble(a, b))
    .map(([name, one]) => ofOperation(record, name, one, from))
  const dropped = [...drops].sort((a, b) => b[1] - a[1]).map(([key, count]) => `${count} ${key}`)
  if (dropped.length > 0) parts.push(wrapped(`Messages that did not arrive: ${dropped.join(', ')}.`))
  const none = 'The model has no operations whose time could be divided. Its messages are written by run --messages.'
  return { text: [...parts, ...timeOutLines(record, lateReplies)].join('\n\n') || none, causes }
}

function ofOperation(record: MessageRecord, name: string, breakdown: Breakdown, from: number): string {
  const { columns, rows } = breakdown.table(record)
  const [succeeded, failed] = ['succeeded', 'failed'].map((kind) => columns.find(({ of }) => of === kind)?.count ?? 0)
  const open = [...record.open].filter((one) => one.name === name)
  const oldest = open.length === 0 ? '' : `, the oldest since ${instant(open[0]!.start)}`
  const title = `Operations "${name}"${from > 0 ? ` after the warm-up of ${time(from)}` : ''}: ${succeeded} succeeded, ${failed} failed, ${open.length} still open${oldest}.`
  if (breakdown.slowest === undefined) return title
  const rest = rows.length > most.rows ? rows.splice(most.rows - 1) : []
  if (rest.length > 0)
    rows.push({ activity: 'the rest', times: columns.map((_, i) => rest.reduce((sum, row) => sum + row.times[i]!, 0)) })
  const heading = ({ of, count }: Column): string => (of === 'slowest' ? `slowest ${count}` : of)
  const cells = (times: readonly number[]): string[] =>
    times.flatMap((one, i) => (one === 0 ? ['-', ''] : [time(one), share(one / columns[i]!.latency)]))
  const where = table(
    ['mean time on the critical path', ...columns.flatMap((one) => [right(heading(one)), right('')])],
    [
      ...rows.map(({ activity, times }) => [activity, ...cells(times)]),
      ['latency', ...columns.flatMap(({ latency }) => [time(latency), ''])],
    ],
  )
  return [title, where, ofSlowest(record, breakdown.slowest)].join('\n\n')
}

/** The critical path, with a line for each message and for what happens between two. */
function ofSlowest(record: MessageRecord, ended: Ended): string {
  const { operation, path } = ended
  const steps: Segment[][] = []
  for (const segment of path)
    if (segment.message !== undefined && segment.message === steps.at(-1)?.[0]!.message) steps.at(-1)!.push(segment)
    else steps.push([segment])
  const lines = steps.map((step) => {
    const { message, start } = step[0]!
    const lasted = step.at(-1)!.end - start
    const what =
      message === undefined
        ? activityOf(record, step[0]!)
        : `${message.name} from ${record.hostName(message.from)} to ${record.hostName(message.to)}${mainly(record, step)}`
    return { lasted, cells: [time(start - operation.start), time(lasted), what] }
  })
  const longest = new Set(lines.toSorted((a, b) => b.lasted - a.lasted).slice(0, most.steps))
  const outcome = `${operation.hasFailed ? 'failed after' : 'took'} ${time(latencyOf(ended))}`
  const title = `The slowest began at ${instant(operation.start)} at ${record.hostName(operation.host)}, and ${outcome}`
  if (lines.length === 0) return `${title}.`
  const which = longest.size < lines.length ? `The longest ${longest.size} of its ${lines.length} steps` : 'Its steps'
  const rows = lines.filter((line) => longest.has(line)).map(({ cells }) => cells)
  return `${title}. ${which}:\n${table([right('after'), right('for'), ''], rows)}`
}

/** What has held a message up most beside its distance, if that is a tenth of its time. */
function mainly(record: MessageRecord, segments: readonly Segment[]): string {
  const sum = new MainActivity()
  sum.add(segments)
  const main = sum.find(record)
  return main !== undefined && main.share > 0.1 ? ` (${main.activity}: ${time(main.time)})` : ''
}

const silence = 'a message did not arrive, or the receiver gave up or had not answered by the end of the run.'

/** @param lateReplies by the name of their calls */
function timeOutLines(record: MessageRecord, lateReplies: ReadonlyMap<string, MainActivity>): string[] {
  return Array.from(record.timeOuts, ([name, { count, late, allowed, needed }]) => {
    const main = lateReplies.get(name)?.find(record)
    const why =
      main && main.share > 0.25 ? ` Of that time, ${formatValue(main.share, '%', 2)} went to: ${main.activity}.` : ''
    const replies =
      late === 0
        ? `No reply came later either: ${silence}`
        : `The time-out of ${time(allowed / late)} was too short for ${late} of them, whose replies came after ${time(needed / late)} on average.${why}${late < count ? ` For the others, ${silence}` : ''}`
    return wrapped(`${many(count, 'call')} "${name}" timed out. ${replies}`)
  })
}
