import { existsSync, readFileSync } from 'node:fs'
import { join } from 'node:path'
import { packageRoot } from '../models/catalogue/package-root.ts'
import { machine, writeFigures } from './machine.ts'
import type { Result } from './measure.ts'

/** Kept out of git: figures of another machine, or of this one on another day, prove nothing. */
const FILE = 'bench/baseline.local.json'

/** What two runs must share to be shown side by side. */
const kind = ({ node, arch, cpu, cores }: typeof machine): string => [node, arch, cpu, cores].join()

/** Adds the figures to the baseline, replacing those of the same benchmarks; returns its path from the root. */
export function saveBaseline(results: readonly Result[]): string {
  const fresh = new Set(results.map(({ name }) => name))
  const kept = (readBaseline() ?? []).filter(({ name }) => !fresh.has(name))
  writeFigures(join(packageRoot, FILE), { results: [...kept, ...results] })
  return FILE
}

/** Figures saved before on the same kind of machine and version of Node; undefined when there are none. */
export function readBaseline(): Result[] | undefined {
  const path = join(packageRoot, FILE)
  if (!existsSync(path)) return undefined
  const baseline = JSON.parse(readFileSync(path, 'utf8')) as { machine: typeof machine; results: Result[] }
  return kind(baseline.machine) === kind(machine) ? baseline.results : undefined
}
