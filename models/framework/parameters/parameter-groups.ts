/** The names of a model's parameters under each heading, separated by spaces, the usual ones first. */
export type Groups = Readonly<Record<string, string>>

/** The rows of a model's parameters by heading. Those that no group names come last. */
export function inGroups<Row extends readonly string[]>(
  declared: Groups | undefined,
  rows: readonly Row[],
): [string, Row[]][] {
  const groups = Object.entries(declared ?? {}).map(([heading, names]): [string, Row[]] => [
    heading,
    names.split(' ').flatMap((name) => rows.filter(([key]) => key === name)),
  ])
  const others = rows.filter((row) => groups.every(([, some]) => !some.includes(row)))
  return others.length === 0 ? groups : [...groups, [groups.length === 0 ? 'Parameter' : 'Other parameters', others]]
}
