/** JSON with sorted keys, so equal values give equal text. Infinities become "Infinity" and "-Infinity". */
export function canonicalJson(value: unknown): string {
  return JSON.stringify(sorted(value))
}

/** A copy with sorted keys: faster than a replacer, which `JSON.stringify` would call for every part. */
function sorted(value: unknown): unknown {
  if (typeof value === 'number' && !Number.isFinite(value)) return String(value)
  if (typeof value !== 'object' || value === null) return value
  if (Array.isArray(value)) return value.map(sorted)
  const copy = Object.create(null) as Record<string, unknown>
  for (const key of Object.keys(value).sort()) copy[key] = sorted((value as Record<string, unknown>)[key])
  return copy
}
