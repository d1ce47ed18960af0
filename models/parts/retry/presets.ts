import type { Presets } from '../../framework/systems/parts/presets.ts'
import type { ownParameters } from './parameters.ts'
import { libraries, sdks } from './presets-of-libraries.ts'

const envoyApi = 'https://www.envoyproxy.io/docs/envoy/latest/api-v3/config'

/** The retry rules of proxies, then those of client libraries and of the SDKs of LLM providers. */
export const presets = {
  nginx: {
    product: 'nginx proxy_next_upstream',
    transport: 'tcp',
    version: '1.31.5',
    source: 'https://nginx.org/en/docs/http/ngx_http_proxy_module.html#proxy_next_upstream',
    runAgainst: 'nginx 1.22',
    sets: {
      attempts: { value: 'unlimited', doc: 'proxy_next_upstream_tries is 0, which sets no limit.' },
      nextServer: {
        value: 'untried-only',
        doc: 'A request goes to each server of the upstream at most once, so with one server there is no retry.',
      },
      timeout: { value: '60s', doc: 'proxy_read_timeout is 60 s.' },
      backoff: { value: 'none', doc: 'The next server is tried at once.', alternatives: [] },
      retryOn: {
        value: 'down lost timed-out',
        doc: 'proxy_next_upstream is "error timeout": a response goes to the client, whatever its status.',
      },
      retriesWrites: {
        value: false,
        doc: 'Without non_idempotent, a POST that has been sent is not passed to the next server.',
      },
    },
    options: {
      'proxy_next_upstream_tries 3': 'attempts: 3',
      'proxy_next_upstream off': 'attempts: 1',
      'proxy_next_upstream error': 'retryOn: down lost',
      'proxy_next_upstream error timeout http_500 http_429': 'retryOn: down lost timed-out 429 500',
      'proxy_next_upstream error timeout non_idempotent': 'retriesWrites: true',
      'proxy_read_timeout 5s': 'timeout: 5s',
      'proxy_next_upstream_timeout 10s': 'deadline: 10s',
    },
    omits:
      'proxy_next_upstream_timeout lets the attempt in progress finish, whereas deadline ends it. For max_fails use a balancer with like: nginx, which also retries by itself and needs no retry in front. With any other, smooth: true gives the order of turns of nginx.',
  },
  envoy: {
    product: 'Envoy route with retry_on: 5xx',
    transport: 'tcp',
    version: 'v3 API',
    source: 'https://www.envoyproxy.io/docs/envoy/latest/configuration/http/http_filters/router_filter',
    sets: {
      attempts: { value: 2, doc: 'num_retries is 1.' },
      deadline: {
        value: '15s',
        doc: 'The timeout of a route is 15 s, and includes all retries.',
        source: `${envoyApi}/route/v3/route_components.proto`,
      },
      backoff: { value: 'exponential', doc: 'The back-off is exponential.' },
      backoffBase: { value: '25ms', doc: 'base_interval is 25 ms.' },
      backoffCap: { value: '250ms', doc: 'max_interval is ten times base_interval.', proportionalTo: 'backoffBase' },
      jitter: { value: 'full', doc: 'The back-off has full jitter.' },
      retryOn: {
        value: 'down lost timed-out 5xx',
        doc: 'retry_on: 5xx covers server errors, resets, failed connections and per_try_timeout, but no 4xx status.',
      },
      concurrentRetries: {
        value: 3,
        doc: 'The circuit breaker max_retries allows 3 concurrent retries to a cluster; with a retry_budget, min_retry_concurrency is 3.',
        source: `${envoyApi}/cluster/v3/circuit_breaker.proto`,
      },
      budgetOf: {
        value: 'active',
        doc: 'A retry_budget, which is off by default, limits concurrent retries to a fraction of the active requests.',
        source: `${envoyApi}/cluster/v3/circuit_breaker.proto`,
      },
    },
    options: {
      'num_retries: 3': 'attempts: 4',
      'per_try_timeout: 1s': 'timeout: 1s',
      'retry_on: connect-failure': 'retryOn: down',
      'retry_on: gateway-error': 'retryOn: down lost timed-out 502 503 504',
      'retry_host_predicate: previous_hosts': 'nextServer: untried',
      'max_retries: 10': 'concurrentRetries: 10',
      retry_budget: 'budget: 20%',
      'retry_budget with budget_percent 25, min_retry_concurrency 10': 'budget: 25%, concurrentRetries: 10',
      'base_interval: 100ms': 'backoffBase: 100ms',
    },
    omits:
      'The back-off doubles as in the source code (up to 25, 50, 100 ms), whereas the documentation gives 25, 75, 175 ms. previous_hosts draws again only host_selection_retry_max_attempts times, whereas nextServer always finds an untried server. To retry failed connections but no 503, give a balancer like Envoy behind it unavailable: pass.',
  },
  istio: {
    product: 'Istio sidecar with the default retry policy',
    transport: 'tcp',
    version: '1.24 or later',
    source: 'https://github.com/istio/istio/blob/master/pilot/pkg/networking/core/route/retry/retry.go',
    sets: {
      attempts: { value: 3, doc: 'The default policy makes 2 retries, without a time-out.' },
      retryOn: { value: 'down', doc: 'retryOn has connect-failure and refused-stream; a 503 response is not retried.' },
      nextServer: { value: 'untried', doc: 'The host predicate previous_hosts avoids the hosts that were tried.' },
      backoff: { value: 'exponential', doc: 'The back-off is that of Envoy.' },
      backoffBase: { value: '25ms', doc: 'base_interval of Envoy is 25 ms.' },
      backoffCap: {
        value: '250ms',
        doc: 'max_interval of Envoy is ten times base_interval.',
        proportionalTo: 'backoffBase',
      },
      jitter: { value: 'full', doc: 'The back-off has full jitter.' },
    },
    options: {
      'retries.attempts: 3': 'attempts: 4',
      'retries.perTryTimeout: 1s': 'timeout: 1s',
      'timeout: 2s': 'deadline: 2s',
      'retries.retryOn: 5xx': 'retryOn: down lost timed-out 5xx',
      'before Istio 1.24, or a gRPC server that answers UNAVAILABLE': 'retryOn: down 503',
    },
    omits: 'The statuses of gRPC, the retries of the inbound sidecar, and the CPU time of the sidecars.',
  },
  ...libraries,
  ...sdks,
} satisfies Presets<typeof ownParameters>
