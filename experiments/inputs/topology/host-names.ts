/** A node of a file, and what it is to be called. */
export interface LabelledNode {
  /** No other node has it. */
  readonly id: string
  /** Nothing where the file gives the node no label. */
  readonly label: string
}

/** A unique name for each node: its label, else its id, or both if the label is shared: `Ottawa (17)`. */
export function hostNames(nodes: readonly LabelledNode[]): string[] {
  const count = new Map<string, number>()
  for (const { id, label } of nodes) count.set(label || id, (count.get(label || id) ?? 0) + 1)
  const taken = new Set<string>()
  return nodes.map(({ id, label }) => {
    let name = label || id
    if (count.get(name)! > 1) name = `${name} (${id})`
    // A label may look like what another node is called.
    while (taken.has(name)) name += ` (${id})`
    taken.add(name)
    return name
  })
}
