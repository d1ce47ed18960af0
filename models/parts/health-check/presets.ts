import type { Presets } from '../../framework/systems/parts/presets.ts'

export const presets = {
  haproxy: {
    product: 'HAProxy check with option httpchk',
    transport: 'tcp',
    version: '3.2',
    source: 'https://docs.haproxy.org/3.2/configuration.html',
    runAgainst: 'HAProxy 2.6',
    sets: {
      every: { value: '2s', doc: 'inter is 2 s.' },
      timeout: { value: 'interval', doc: 'Without timeout check, inter is also the time-out of a check.' },
      misses: { value: 3, doc: 'fall is 3.' },
      passes: { value: 2, doc: 'rise is 2.' },
      failsOpen: { value: false, doc: 'A server that is down gets no requests, even if all are.', alternatives: [] },
    },
    options: {
      'inter 500ms': 'every: 500ms',
      'fall 2 rise 3': 'misses: 2, passes: 3',
      'timeout check 1s': 'timeout: 1s',
      'check without option httpchk': 'failOn: down',
    },
    omits: 'fastinter and downinter. A check that only opens a connection still takes the time of a request.',
  },
  kubernetes: {
    product: 'Kubernetes readiness probe',
    transport: 'tcp',
    version: 'API core/v1',
    source: 'https://kubernetes.io/docs/tasks/configure-pod-container/configure-liveness-readiness-startup-probes/',
    sets: {
      every: { value: '10s', doc: 'periodSeconds is 10.' },
      timeout: { value: '1s', doc: 'timeoutSeconds is 1.' },
      misses: { value: 3, doc: 'failureThreshold is 3.' },
      passes: { value: 1, doc: 'successThreshold is 1.' },
      failsOpen: {
        value: false,
        doc: 'A pod that is not ready gets no requests from its Service, even if no pod is ready.',
        alternatives: [],
      },
    },
    options: {
      'periodSeconds: 5, timeoutSeconds: 2': 'every: 5s, timeout: 2s',
      'failureThreshold: 1, successThreshold: 2': 'misses: 1, passes: 2',
      tcpSocket: 'failOn: down',
    },
    omits:
      'Liveness probes, and the time that a change takes to reach the proxies. A new pod gets requests before its first probe.',
  },
} satisfies Presets
