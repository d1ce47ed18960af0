import type { Manifest } from '../manifest.ts'
import { toDigits } from '../../models/framework/values/numbers.ts'

/** A figure in the README's table. */
export interface FigureCost {
  readonly id: string
  readonly title: string
  /** Files inside the pack. */
  readonly files: readonly string[]
  /** Makes it again, in so many minutes of one processor core. */
  readonly command: string
  readonly minutes: number
}

/** Paths inside a pack, with what they are. */
export type Contents = readonly (readonly [path: string, what: string])[]

/** What a pack's README is made of. */
export interface ReadmeInput {
  readonly title: string
  readonly manifests: readonly Manifest[]
  readonly figures: readonly FigureCost[]
  /** Minutes of one processor core for all runs. */
  readonly minutes: number
  /** Path of the package of Meanwhile in the pack. */
  readonly program: string
  /** What the reader has to provide, if the runs need something that the pack leaves out. */
  readonly needs: string | undefined
  readonly contents: Contents
}

/** Minutes for people: `< 1`, else two digits at most. */
export function minutesText(minutes: number): string {
  return minutes < 1 ? '< 1' : `about ${toDigits(Math.ceil(minutes), 2)}`
}

/** The README of a pack: what is in it, and which command makes which figure in how many minutes. */
export function packReadme(input: ReadmeInput): string {
  const { title, manifests, figures, minutes, program, needs, contents } = input
  const [{ version }] = manifests as [Manifest]
  const time = minutesText(minutes)
  const ofCode = manifests.some(({ study }) => study.parts?.some(({ kind }) => kind === 'code'))
    ? '\nThe system runs code. `reproduce` uses its bundle in `inputs/` of its results; this command bundles it again, so first install the\npackages that it imports (`npm ci`, if the pack has a `package-lock.json`).'
    : ''
  const ofNeeds = needs === undefined ? '' : `\nThe author has not shared everything. The runs also need ${needs}.`
  const rows = figures.map(
    (figure) =>
      `| ${cell(figure.title)} | ${figure.files.map((file) => `\`${file}\``).join('<br>')} | \`${figure.command}\` | ${minutesText(figure.minutes)} |`,
  )
  return `# ${title}

${manifests.map(origin).join('\n\n')}

## Get Meanwhile

The pack includes Meanwhile, which requires Node.js 26 or newer; in this folder,

\`\`\`
npm install --global ./${program}
\`\`\`

puts the command \`meanwhile\` on the path. (To skip the installation, use \`npx --package=./${program} meanwhile\` instead.)
That copy is code from the author of this pack. If you do not trust it, install Meanwhile ${version} yourself.

## Check it

\`\`\`
meanwhile reproduce . --sample 5%
\`\`\`

repeats a sample of the runs, checks that events and numbers are identical to the last digit, redraws every figure
and prints a table of verdicts. \`--sample 100%\` repeats all runs (${time} min on one core).
\`sha256sum -c SHA256SUMS\` checks the files themselves; additional files are ignored.
If the runs need code of the author, each command asks before it runs any; in a script, add \`--trust\`.${ofNeeds}

## Figures

Each figure is drawn from the \`summary.csv\` of its studies, which is computed from their \`runs.csv\`; its command makes both, and
reuses the runs of the commands before it. Times are for one core; runs are spread over all cores of the machine.${ofCode}

| figure | files | command | minutes |
|---|---|---|---|
${rows.length === 0 ? '| none | | | |' : rows.join('\n')}

## Contents

| path | what it is |
|---|---|
${contents.map(([path, what]) => `| \`${path}\` | ${what} |`).join('\n')}
`
}

function origin({ version, node, code, design, study }: Manifest): string {
  const revision =
    code.commit === null ? '' : `, revision ${code.commit}${code.dirty === true ? ' with uncommitted changes' : ''}`
  return `Results of the study \`${study.name}\`, made with Meanwhile ${version}${revision} on Node.js ${node}: ${design.points} design
points, ${design.runs} runs, seed \`${study.seed}\`.`
}

function cell(text: string): string {
  return text.replaceAll('|', '\\|').replaceAll('\n', ' ')
}
