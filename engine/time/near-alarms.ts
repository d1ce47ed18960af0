import type { AlarmEntry, LineEnd } from './event-list.ts'
import { Ladder } from './ladder.ts'

/** With this many pending events, not counting those that wait in a line, a further alarm takes a slot like any event. */
const FEW_EVENTS = 24

/**
 * Alarms as their own entries of the event list: see docs/decisions/0012.
 *
 * The *near alarms* are a linked list in the order (time, class, insertion). An alarm joins it while few events are pending,
 * so a search is short. Of a line, only the first alarm is near; the others wait behind it, with the insertion numbers
 * that they got when they were set. An alarm that would break the order of its line takes a slot.
 */
export abstract class NearAlarms extends Ladder {
  protected firstAlarm: AlarmEntry | undefined = undefined
  /** Alarms that wait behind another in a line. */
  private waiting = 0

  /** See `KeepingEventList`. */
  linkAlarm(alarm: AlarmEntry): boolean {
    const { line } = alarm
    if (line !== undefined && line.last !== undefined) return this.joinLine(alarm, line, line.last)
    if (this.size - this.waiting >= FEW_EVENTS) return false
    if (line !== undefined) line.last = alarm
    alarm.insertion = this.insertions++
    this.addNear(alarm)
    return true
  }

  /** See `KeepingEventList`. */
  cancelAlarm(alarm: AlarmEntry): void {
    alarm.isLinked = false
    this.cancelled++
    if (alarm.ahead === undefined) this.removeNear(alarm)
    if (alarm.line !== undefined) this.leaveLine(alarm, alarm.line)
  }

  /** Takes the first of the near alarms, and makes its time `now`. */
  protected takeAlarm(alarm: AlarmEntry): void {
    this.firstAlarm = alarm.next
    alarm.next = undefined
    alarm.isLinked = false
    this.now = alarm.time
    this.taken++
    this.takenSlot = -1
    if (alarm.line !== undefined) this.leaveLine(alarm, alarm.line)
  }

  private addNear(alarm: AlarmEntry): void {
    const { time } = alarm
    let before: AlarmEntry | undefined
    let next = this.firstAlarm
    while (next !== undefined && (next.time < time || (next.time === time && winsTie(next, alarm)))) {
      before = next
      next = next.next
    }
    alarm.next = next
    if (before === undefined) this.firstAlarm = alarm
    else before.next = alarm
  }

  private removeNear(alarm: AlarmEntry): void {
    let before = this.firstAlarm!
    if (before === alarm) this.firstAlarm = alarm.next
    else {
      while (before.next !== alarm) before = before.next!
      before.next = alarm.next
    }
    alarm.next = undefined
  }

  private joinLine(alarm: AlarmEntry, line: LineEnd, last: AlarmEntry): boolean {
    if (alarm.time < last.time) return false
    alarm.insertion = this.insertions++
    alarm.ahead = last
    line.last = last.behind = alarm
    this.waiting++
    return true
  }

  private leaveLine(alarm: AlarmEntry, line: LineEnd): void {
    const { ahead, behind } = alarm
    alarm.ahead = alarm.behind = undefined
    if (behind === undefined) line.last = ahead
    else behind.ahead = ahead
    if (ahead !== undefined) ahead.behind = behind
    else if (behind !== undefined) this.addNear(behind)
    if (ahead !== undefined || behind !== undefined) this.waiting--
  }
}

/** Whether the first of two alarms that are due at the same time comes first. */
const winsTie = (a: AlarmEntry, b: AlarmEntry): boolean =>
  a.order < b.order || (a.order === b.order && a.insertion < b.insertion)
