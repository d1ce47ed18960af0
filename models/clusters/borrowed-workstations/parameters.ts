import { choice, count, duration, rate, type Resolved, times } from '../../framework/model/definition.ts'

export const parameters = {
  work: times('1h', 'Run time of a job on an undisturbed workstation, x.', { above: 0 }),
  ownerReturns: rate('1/h', 'Rate at which the owner returns and interrupts the job, g; 0: never.', { min: 0 }),
  ownerStays: times('30min', 'Time for which a job is suspended whenever the owner returns, with mean D.'),
  onReturn: choice(
    ['restart', 'resume', 'checkpoint'],
    "How a job continues after the workstation's owner interrupts it.",
  ),
  checkpoints: count(4, 'checkpoints', 'Number of checkpoints per job, k; the last is at the end of the job.', {
    max: 1_000_000,
  }),
  checkpointTime: duration(72, 'Time to write one checkpoint.'),
}

export type Settings = Resolved<typeof parameters>

/** Parameters that take effect only with certain values of others. */
export const dependsOn = {
  ownerStays: { ownerReturns: { not: 0 } },
  checkpoints: { onReturn: 'checkpoint' },
  checkpointTime: { onReturn: 'checkpoint' },
}
