import { expect, it } from 'vitest'
import { isProbe, withoutIds } from './operation-names.ts'

it('hides tokens, and keeps long names with digits', () => {
  const names = ['computeSha256Checksum', '/upload-base64-attachment', 'oauth2_access_tokens_v2']
  expect(names.map(withoutIds)).toEqual(names)
  expect(['/eyJhbGc.xyz', '/Qw7rTy9uIoPasDfgHjkLzx'].map(withoutIds)).toEqual(['/{id}', '/{id}'])
})

it('tells probes from routes with similar names', () => {
  const probes = ['GET /orders/actuator/health', 'GET /health/readiness', 'GET /api/v1/ping']
  expect([...probes, 'GET /api/health/records', 'GET /api/orders/ready'].filter(isProbe)).toEqual(probes)
})
