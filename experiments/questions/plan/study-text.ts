import { Document, isMap, isSeq } from 'yaml'

/** A study as a person would write it: a line for each part, fault and chart. */
export function studyText(content: Readonly<Record<string, unknown>>): string {
  const document = new Document(content)
  for (const key of ['system', 'faults', 'charts', 'vary', 'together']) {
    const node = document.get(key)
    if (!isMap(node) && !isSeq(node)) continue
    for (const item of node.items) {
      const value = isMap(node) ? (item as { value: unknown }).value : item
      if (isMap(value) || isSeq(value)) value.flow = true
    }
  }
  for (const key of ['run', 'measure']) {
    const node = document.get(key)
    if (isMap(node) || isSeq(node)) node.flow = true
  }
  return document.toString({ lineWidth: 0, flowCollectionPadding: false })
}
