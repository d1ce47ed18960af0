import { readdirSync, statSync } from 'node:fs'
import { join } from 'node:path'
import { textOfFile } from '../../../analysis/text-of-file.ts'
import type { ByService, CpuUsage, Traced } from './cluster.ts'
import { readSeries } from './cpu-series.ts'
import { type CpuOptions, cpuUsage } from './cpu-usage.ts'
import { type Manifests, workloadsOf } from './manifests.ts'
import { Notes } from '../../../experiments/inputs/measurements/traces/workload-names.ts'
import { readObjects } from './objects.ts'
import { MeasurementError, quotedExcerpt } from '../../../experiments/inputs/measurements/measured-load.ts'
import { existingPaths, readable } from '../../../experiments/inputs/measurements/files/load-measurements.ts'
import { fileTexts } from '../../../experiments/inputs/measurements/files/log-texts.ts'

/**
 * Reads the CPU usage of some services from files and folders of metrics.
 * @throws MeasurementError that says where, what and what to do
 */
export function loadCpuUsage(
  paths: readonly string[],
  services: readonly Traced[],
  options: CpuOptions = {},
): ByService<readonly CpuUsage[]> {
  const { unit } = options
  const notes = new Notes()
  if (unit !== undefined && !['cores', 'm', '%'].includes(unit))
    throw new MeasurementError('--cpu-unit', `it is ${quotedExcerpt(unit)}; expected cores, m or %`)
  const series = readAll(paths, notes, {
    content: 'CPU usage of pods',
    expected: "Prometheus's JSON by pod, a table of time,pod,cpu or with a column for each pod, or kubectl top pods",
    names: /\.(?:json|[ct]sv|txt|zip)(?:\.gz)?$/i,
    read: (path, text) => readSeries(path, text, unit, notes),
  })
  return cpuUsage(series, services, options, notes)
}

/**
 * Reads what files and folders of manifests state of some services.
 * @throws as `loadCpuUsage` does
 */
export function loadManifests(paths: readonly string[], services: readonly Traced[]): Manifests {
  const notes = new Notes()
  const objects = readAll(paths, notes, {
    content: 'manifests',
    expected: 'objects of Kubernetes in YAML or JSON',
    names: /\.(?:json|ya?ml|zip)(?:\.gz)?$/i,
    read: readObjects,
  })
  return workloadsOf(objects, services, notes)
}

interface Reader<T> {
  readonly content: string
  readonly expected: string
  /** The files that are opened in a folder or an archive. */
  readonly names: RegExp
  read(path: string, text: string): T[]
}

function readAll<T>(paths: readonly string[], notes: Notes, { content, expected, names, read }: Reader<T>): T[] {
  const skipped = `Skipped in the search for ${content}`
  const skip = (path: string): T[] => notes.add(skipped, path) ?? []
  const inFile = (file: string): T[] =>
    readable(file, () =>
      fileTexts(file, file).flatMap(({ member, bytes }) => {
        const path = join(file, member)
        if (member !== '' && !names.test(member)) return skip(path)
        const text = textOfFile(bytes(), (line, problem) => new MeasurementError(`${path}:${line}`, problem))
        const found = read(path, text.replace(/\r\n?/g, '\n'))
        return found.length > 0 ? found : skip(path)
      }),
    )
  const inFolder = (folder: string): T[] =>
    readable(folder, () => readdirSync(folder, { withFileTypes: true })).flatMap((entry) => {
      const path = join(folder, entry.name)
      if (entry.name.startsWith('.')) return []
      return entry.isDirectory() ? inFolder(path) : names.test(path) ? inFile(path) : skip(path)
    })
  const found = [...existingPaths(paths, '.')].flatMap((path) =>
    statSync(path).isDirectory() ? inFolder(path) : inFile(path),
  )
  if (found.length > 0) return found
  const causes = notes.sentences().filter((text) => !text.startsWith(skipped))
  throw new MeasurementError(
    paths.join(', '),
    [`it has no ${content}; expected ${expected}`, ...causes].join('. ').replace(/\.$/, ''),
  )
}
