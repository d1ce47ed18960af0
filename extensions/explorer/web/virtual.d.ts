declare module 'virtual:catalogue' {
  const entries: readonly import('./catalogue.ts').Entry[]
  export default entries
}

declare module 'virtual:overview' {
  const overview: import('./catalogue.ts').Overview
  export default overview
}

declare module 'virtual:home-runs' {
  const runs: readonly import('./stage/run.ts').HomeRun[]
  export default runs
}
