/** A job may cost so many times as much at ten times the size. That is a quarter above the 2.8 that cases without a scan have reached. */
export const mostGrowth = 3.5

/** The cases that scan all their members, and why. */
export const needsScan: Readonly<Record<string, string>> = {
  'nodes/swim': 'each member shuffles its list of all members',
}

/** Judges the growth of a case. An exception fails once it is clearly not needed. */
export function verdictOn(name: string, growth: number): { readonly passes: boolean; readonly words: string } {
  const reason = needsScan[name]
  if (reason === undefined)
    return growth <= mostGrowth ? { passes: true, words: 'met' } : { passes: false, words: 'GROWS' }
  if (growth > mostGrowth / 2) return { passes: true, words: `may grow: ${reason}` }
  return { passes: false, words: 'NO LONGER GROWS: remove it from needsScan' }
}
