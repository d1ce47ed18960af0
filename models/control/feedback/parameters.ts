import { amount, choice, duration, type Resolved, share } from '../../definition.ts'

export const parameters = {
  controller: choice(
    ['integral', 'proportional', 'pi', 'hpa', 'threshold'],
    'Scaling controller: integral, proportional or pi (both) control of the number of missing servers; hpa: the Kubernetes autoscaler rule; threshold: one server more or fewer per sample.',
  ),
  integralGain: amount(0.5, '1', 'Integral gain K_I: fraction of the missing servers added at each sample.'),
  gain: amount(0.5, '1', 'Proportional gain K_P: servers requested per missing server.'),
  plantGain: amount(1, '1', 'Plant gain b: servers obtained for each server requested.', { above: 0 }),
  goal: choice(['utilisation', 'waiting'], 'Metric to control: utilisation, or the probability of waiting (M/M/c).'),
  target: amount(0.75, '1', 'Target value (set point) of the controlled metric.', { above: 0 }),
  load: amount(45, 'servers', 'Offered load a: the mean number of busy servers.', { above: 0 }),
  start: amount(50, 'servers', 'Initial number of servers.'),
  min: amount(0, 'servers', 'Minimum number of servers that the controller may request.'),
  max: amount('unlimited', 'servers', 'Maximum number of servers that the controller may request.', { above: 0 }),
  sample: duration('15s', 'Sampling interval: time between two decisions of the controller.', { above: 0 }),
  startUp: duration(0, 'Dead time from a scaling decision until it starts to take effect.'),
  lag: duration(0, 'Time constant with which capacity follows a scaling decision; 0: instantly.'),
  tolerance: share(
    0.1,
    'Dead band as a fraction of the target. hpa: no scaling while the metric is within it; threshold: a server is removed only if the metric is further below the target (1: never).',
  ),
}

export type Settings = Resolved<typeof parameters>

/** A sentence saying what is wrong with a combination of parameters, or undefined when it is sound. */
export function parameterProblem({ min, max, goal, target }: Settings): string | undefined {
  if (min > max) return 'min is above max: expected min <= max.'
  return goal === 'waiting' && target >= 1
    ? 'with goal = waiting, target is a fraction of requests: expected less than 1.'
    : undefined
}

/** Parameters that take effect only with certain values of others. */
export const dependsOn = {
  integralGain: { controller: ['integral', 'pi'] },
  gain: { controller: ['proportional', 'pi'] },
  tolerance: { controller: ['hpa', 'threshold'] },
}
