import { join } from 'node:path'
import { writeOrDelete, writeWholeFile } from '../../../analysis/atomic-file.ts'
import { networksFile, networksText } from '../../../analysis/chart/map/networks.ts'
import { hasText } from '../../../analysis/own-files.ts'
import { mappedNetworks } from '../../study/charts/maps.ts'
import type { PlannedStudy } from '../../study/planned.ts'
import type { Findings } from './findings.ts'

/**
 * Writes `network.json` if the study has a map, and removes it if not.
 * @param planned the study, or its variants
 * @returns whether it has written another text than was there
 */
export function saveNetworks(
  folder: string,
  { description, runs }: Pick<Findings, 'description' | 'runs'>,
  planned: readonly PlannedStudy[],
): boolean {
  const networks = mappedNetworks(description, description.charts, planned, runs)
  const path = join(folder, networksFile)
  const text = networksText(networks)
  if (networks.length === 0) writeOrDelete(path, undefined)
  if (networks.length === 0 || hasText(path, text)) return false
  writeWholeFile(path, text)
  return true
}
