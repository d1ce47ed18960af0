import { readdirSync, readFileSync } from 'node:fs'
import { join } from 'node:path'
import { parse } from 'yaml'
import { systemDrawing } from '../../analysis/report/system-drawing.ts'
import { drawnParts } from '../../experiments/study/drawn-parts.ts'
import type { System } from '../../models/contract/parts/description.ts'
import type { Content, Entry } from '../catalogue.ts'
import { keywordsOf } from './keywords.ts'
import { type Drawn, publishedCurves } from './published-curves.ts'

const root = join(import.meta.dirname, '..', '..')
const studies = join(root, 'experiments', 'studies')

/** The bundled studies: systems first, then by area. */
export async function makeCatalogue(): Promise<Entry[]> {
  const names = readdirSync(studies, { recursive: true, encoding: 'utf8' })
    .filter((path) => path.endsWith('.yaml'))
    .map((path) => path.replaceAll('\\', '/').slice(0, -'.yaml'.length))
    .sort()
  const entryOf = async (name: string): Promise<Entry> => {
    const content = parse(readFileSync(join(studies, `${name}.yaml`), 'utf8'), { merge: true }) as Content
    const { title, question = '', charts = [] } = content
    const published = join(root, 'results', 'published', name, 'summary.csv')
    const curves = publishedCurves(published, charts as readonly Drawn[])
    return { name, title, question, keywords: await keywordsOf(name, content), curves, ...drawingOf(name, content) }
  }
  const entries = await Promise.all(names.map(entryOf))
  const isSystem = ({ name }: Entry): boolean => name.startsWith('systems/')
  return [...entries.filter(isSystem), ...entries.filter((entry) => !isSystem(entry))]
}

function drawingOf(name: string, { title, system }: Content): Pick<Entry, 'drawing'> {
  if (system === undefined) return {}
  const parts = drawnParts({ name, title, parts: system as System['parts'] })
  return { drawing: systemDrawing(parts, { name: name.replace('/', '-'), isSmall: true }) }
}
