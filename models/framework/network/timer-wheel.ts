/** The timer wheel of Linux, which ends long time-outs late by up to an eighth. */

/** A host has booted at a random time up to this long before the run, which gives its wheel any phase, s. */
export const longestUptime = 86_400

/** Each level of the wheel holds time-outs below this many of its steps: `LVL_SIZE - 1` in timer.c. */
const stepsPerLevel = 63
/** The step of a level is this many times the step of the level below: `LVL_CLK_DIV` in timer.c. */
const levelFactor = 8
/** Keeps a time that lies exactly on a step from being rounded down to the step before, in steps. */
const roundingMargin = 1e-6

/**
 * How long a time-out takes, s. The wheel ends it at the next step of a grid: one tick for a time-out below 63 ticks,
 * 8 ticks for one below 8 x 63, and so on.
 * @param now when it starts, by the clock of the kernel, s
 * @param tick of the kernel, s; 0: exact timers
 * @source `calc_wheel_index` in kernel/time/timer.c of Linux
 */
export function onTimerWheel(timeout: number, now: number, tick: number): number {
  if (tick === 0) return timeout
  const step = wheelStep(timeout, tick)
  return (Math.floor((now + timeout) / step + roundingMargin) + 1) * step - now
}

/** The step of the level that holds a time-out, s; 0 for exact timers. */
export function wheelStep(timeout: number, tick: number): number {
  let step = tick
  while (step > 0 && timeout >= stepsPerLevel * step) step *= levelFactor
  return step
}

/**
 * A time as the kernel keeps it: rounded up to its ticks, s.
 * @param tick of the kernel, s; 0: exact timers
 * @source `usecs_to_jiffies` of Linux, which `__tcp_set_rto` applies to the retransmission time-out before it doubles
 */
export const inWholeTicks = (time: number, tick: number): number =>
  tick === 0 ? time : tick * Math.ceil(time / tick - roundingMargin)
