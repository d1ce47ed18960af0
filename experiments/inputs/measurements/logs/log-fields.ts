/** Names of the fields of a request, in small letters without marks, the best first. */
const names = {
  time: [
    /^msec$/,
    /^(?:request)?(?:start|arrival)(?:time|ed|edat|utc)?(?:[mun]?s)?$/,
    /^(?:timestamp|ts|time)(?:[mun]?s|iso8601|local|utc)?$/,
    /^(?:datetime|date|end(?:time)?)$/,
  ],
  latency: [
    /^(?:http)?(?:requesttime|reqtime|rt)(?:in)?(?:[mun]?s|[mu]?sec|\w*seconds)?$/,
    /^(?:request|response|http)?(?:latency|duration|elapsed|responsetime|timetaken)(?:in)?(?:[mun]?s|[mu]?sec|\w*seconds)?$/,
    /^upstreamresponsetime$/,
  ],
  status: [/^(?:http|res|response|downstream)?(?:status|statuscode|code)$/],
  success: [/^(?:success|succeeded|ok)$/],
  name: [/^(?:req|request)?(?:path|uri|url)$/, /^(?:request|endpoint|route|label|name)$/],
  bytes: [/^(?:body)?bytes(?:sent)?$|^size$/],
}

/** Where a log has the fields of a request: the place among its names, or -1. */
export type LogFields = Readonly<Record<keyof typeof names, number>>

export function logFields(written: readonly string[]): LogFields {
  const bare = written.map((name) =>
    name
      .toLowerCase()
      .replace(/[µμ]/, 'u')
      .replace(/[^a-z\d]/g, ''),
  )
  const placeOf = (forms: readonly RegExp[]): number =>
    forms.map((form) => bare.findIndex((name) => form.test(name))).find((place) => place >= 0) ?? -1
  return Object.fromEntries(Object.entries(names).map(([field, forms]) => [field, placeOf(forms)])) as LogFields
}
