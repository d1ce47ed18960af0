import { partLabel } from '../words.ts'
import { inFull } from '../words/amounts.ts'

/** Why a run has no result, and what to do about it. @param message that of the run or of its worker */
export function problemInWords(message: string): string {
  const [, time, limit] = /^Ended at t=(\S+): more than (\d+) are waiting/.exec(message) ?? []
  if (time === undefined)
    return message.includes('meanwhile explore')
      ? message
      : `The run failed: ${message.replace(/\.?$/, '.')} Change the setting, or reload the page to try again.`
  const [, part] = /queue at (\w+)/.exec(message) ?? []
  const waiting = `more than ${inFull(Number(limit))} requests are waiting`
  const where = part === undefined ? '' : ` for ${partLabel(part)}`
  return `The run stopped at ${time.replace(/(?<=\d)(?=[a-zµ]+$)/, ' ')}: ${waiting}${where}. Lower the load, or limit the queue.`
}
