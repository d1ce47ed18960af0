import { amount, bandwidth, bytes, type Resolved, share } from '../../definition.ts'
import { weights } from '../../contract/parameters/parameter.ts'

export const parameters = {
  link: bandwidth('100Mbps', 'Bandwidth of the network link that all slices (tenants) of the machine share.'),
  others: weights({ default: '5:10:40', doc: 'Bandwidth demand of each of the other tenants, in Mb/s.' }),
  otherWeights: weights({ default: '1', doc: 'List of the link weights of the other tenants, reused cyclically.' }),
  wants: bandwidth('unlimited', 'Constant bandwidth demand of the observed slice (tenant).'),
  weight: amount(1, '1', 'Fair-share weight of the observed slice (tenant) on the link.', { above: 0 }),
  linkCap: bandwidth('10Mbps', 'Limit on the long-run sending rate of each slice (tenant), rho.', { unlimited: true }),
  burst: bytes(0, 'Token bucket size, sigma: bytes that the observed tenant may send above linkCap after a pause.'),
  dailyBytes: bytes('5662310KiB', 'Daily traffic quota of the observed slice (tenant).', { min: 1, unlimited: true }),
  threshold: share(0.8, 'Fraction of its daily quota that a tenant may send before it is throttled.', { above: 0 }),
}

export type Settings = Resolved<typeof parameters>
