import type { Preset, Presets } from '../../framework/systems/parts/presets.ts'

const hpa = 'https://kubernetes.io/docs/concepts/workloads/autoscaling/horizontal-pod-autoscale/'
const kedaScaling = 'https://keda.sh/docs/2.18/concepts/scaling-deployments/'
const kedaSqs = 'https://keda.sh/docs/2.18/scalers/aws-sqs/'
const awsAlarms = 'https://github.com/aws/containers-roadmap/issues/1208'

/** The rules of the HPA, which KEDA uses too. */
const rulesOfHpa = {
  coolDown: { value: '15s', doc: 'The HPA decides once per --horizontal-pod-autoscaler-sync-period.', source: hpa },
  scaleUpTolerance: {
    value: '10%',
    doc: 'The HPA adds no pods while the metric exceeds its target by at most behavior.scaleUp.tolerance.',
    source: hpa,
  },
  scaleDownTolerance: {
    value: '10%',
    doc: 'The HPA removes no pods while the metric is below its target by at most behavior.scaleDown.tolerance.',
    source: hpa,
  },
  scaleDownWindow: {
    value: '5min',
    doc: 'The HPA scales down to the highest recommendation within behavior.scaleDown.stabilizationWindowSeconds.',
    source: hpa,
  },
  scaleUpLimit: {
    value: '100% or to 4',
    doc: 'Without a behavior field, each decision at most doubles the pods or goes to four (calculateScaleUpLimit).',
    source: 'https://github.com/kubernetes/kubernetes/blob/master/pkg/controller/podautoscaler/horizontal.go',
  },
} satisfies Preset['sets']

export const presets = {
  kubernetes: {
    product: 'Kubernetes HorizontalPodAutoscaler',
    version: 'autoscaling/v2, documentation read in December 2026',
    source: hpa,
    sets: {
      follows: { value: 'working', doc: 'Without spec.metrics the HPA follows the CPU utilisation of the pods.' },
      target: {
        value: '80%',
        doc: 'Without spec.metrics the averageUtilization of the CPU is held at 80 %.',
        source: 'https://kubernetes.io/docs/reference/kubernetes-api/workload-resources/horizontal-pod-autoscaler-v2/',
      },
      ...rulesOfHpa,
    },
    options: {
      'averageUtilization: 60': 'target: 60%',
      'minReplicas: 2, maxReplicas: 20': 'min: 2, max: 20',
      'time until a pod is ready': 'startUp: 30s',
      'any behavior field, which brings in the default scaleUp.policies': 'scaleUpLimit: 100% or 4 per 15s',
      'scaleDown.stabilizationWindowSeconds: 60': 'scaleDownWindow: 1min',
      'scaleUp.stabilizationWindowSeconds: 60': 'scaleUpWindow: 1min',
      'scaleUp.policies: 2 Pods in 60 s': 'scaleUpLimit: 2 per 1min',
      'scaleDown.policies: 4 Pods, 10 Percent in 60 s': 'scaleDownLimit: 4 or 10% per 1min',
      'the same policies with selectPolicy: Min': 'scaleDownLimit: 4 and 10% per 1min',
      'scaleDown.selectPolicy: Disabled': 'scaleDownLimit: 0',
      '--horizontal-pod-autoscaler-tolerance=0.05': 'scaleUpTolerance: 5%, scaleDownTolerance: 5%',
      'external metric: queue length with averageValue: 30': 'follows: backlog, target: 30',
    },
    omits:
      'Several metrics at once, the delay of the metrics server, CPU use above the request of a pod, and waiting for new nodes.',
  },
  keda: {
    product: 'KEDA ScaledObject',
    version: '2.18',
    source: 'https://keda.sh/docs/2.18/reference/scaledobject-spec/',
    sets: {
      follows: {
        value: 'backlog',
        doc: 'A queue trigger counts the waiting messages and, with scaleOnInFlight, those in progress.',
        source: kedaSqs,
      },
      target: {
        value: 5,
        doc: 'The queueLength of the SQS trigger is the number of messages per pod.',
        source: kedaSqs,
      },
      min: { value: 0, doc: 'The default minReplicaCount scales to zero.' },
      max: { value: 100, doc: 'KEDA runs at most maxReplicaCount pods.' },
      pollingInterval: { value: '30s', doc: 'KEDA checks once per pollingInterval whether to scale from or to zero.' },
      activation: {
        value: 0,
        doc: 'A trigger is active while its metric is above its activation threshold, such as activationQueueLength.',
        source: kedaScaling,
      },
      scaleToZeroAfter: { value: '5min', doc: 'KEDA scales to zero when no trigger was active for cooldownPeriod.' },
      ...rulesOfHpa,
    },
    options: {
      'queueLength: 10, or lagThreshold: 10': 'target: 10',
      'minReplicaCount: 1, maxReplicaCount: 50': 'min: 1, max: 50',
      'pollingInterval: 5': 'pollingInterval: 5s',
      'cooldownPeriod: 60': 'scaleToZeroAfter: 1min',
      'activationQueueLength: 20': 'activation: 20',
      'scaleOnInFlight: false, or excludeUnacknowledged: true': 'follows: queueLength',
      'Kafka topic with 12 partitions': 'max: 12',
      'cpu trigger at 60 %': 'follows: working, target: 60%, min: 1',
      'time until a pod is ready': 'startUp: 10s',
      'any behavior field, which brings in the default scaleUp.policies': 'scaleUpLimit: 100% or 4 per 15s',
      'behavior.scaleDown.stabilizationWindowSeconds: 60': 'scaleDownWindow: 1min',
      'behavior.scaleUp.policies that never bind': 'scaleUpLimit: unlimited',
    },
    omits:
      'ScaledJob, several triggers, idleReplicaCount and fallback. A pod that is removed finishes its messages, however long they take.',
  },
  'aws-target-tracking': {
    product: 'Amazon EC2 Auto Scaling, target tracking policy',
    version: 'user guide read in December 2026',
    source: 'https://docs.aws.amazon.com/autoscaling/ec2/userguide/as-scaling-target-tracking.html',
    sets: {
      follows: { value: 'working', doc: 'The predefined metric ASGAverageCPUUtilization is the CPU use of the group.' },
      coolDown: {
        value: '1min',
        doc: 'With detailed monitoring, which AWS recommends, a data point covers one minute.',
      },
      scaleUpWindow: {
        value: '3min',
        doc: 'The AlarmHigh of the policy scales out after 3 data points in a row above the target.',
        source: awsAlarms,
      },
      scaleDownWindow: {
        value: '15min',
        doc: 'The AlarmLow of the policy scales in after 15 low data points in a row.',
        source: awsAlarms,
      },
      scaleDownTolerance: {
        value: '10%',
        doc: 'The threshold of the AlarmLow is usually 10 % or more below the TargetValue.',
        source:
          'https://docs.aws.amazon.com/autoscaling/application/userguide/target-tracking-scaling-policy-overview.html',
      },
    },
    options: {
      'TargetValue: 50': 'target: 50%',
      'MinSize: 2, MaxSize: 20': 'min: 2, max: 20',
      'time to launch and warm up an instance': 'startUp: 5min',
      'DisableScaleIn: true': 'scaleDownLimit: 0',
      'basic monitoring, a data point per 5 minutes': 'coolDown: 5min, scaleUpWindow: 15min, scaleDownWindow: 75min',
      'SQS backlog per instance of 100': 'follows: queueLength, target: 100',
    },
    omits:
      'AWS adapts the low threshold and the size of its steps by unpublished rules; here a step goes to the most cautious recommendation of the window. For ALBRequestCountPerTarget, give the equivalent utilisation as the target.',
  },
} satisfies Presets
