import type { Manifest } from '../manifest.ts'
import { toDigits } from '../../models/framework/values/numbers.ts'

/** A figure in the README's table. All figures share one command and one running time. */
export interface FigureCost {
  readonly id: string
  readonly title: string
  /** Files inside the pack. */
  readonly files: readonly string[]
}

/** What a pack's README is made of. */
export interface ReadmeInput {
  readonly manifest: Manifest
  readonly figures: readonly FigureCost[]
  /** Minutes of one processor core for all runs. */
  readonly minutes: number
  /** Command that makes all results again. */
  readonly command: string
  /** Path of the package of Meanwhile in the pack. */
  readonly program: string
  /** The environment variables that the runs need, and that the pack leaves out. */
  readonly credentials: readonly string[]
  /** Other paths inside the pack, with what they are. */
  readonly contents: readonly (readonly [path: string, what: string])[]
}

/** Minutes for people: `< 1`, else two digits at most. */
export function minutesText(minutes: number): string {
  return minutes < 1 ? '< 1' : `about ${toDigits(Math.ceil(minutes), 2)}`
}

/** The README of a pack: what is in it, and which command makes which figure in how many minutes. */
export function packReadme(input: ReadmeInput): string {
  const { manifest, figures, minutes, command, program, credentials, contents } = input
  const { version, node, code, design } = manifest
  const { name, title, seed } = manifest.study
  const time = minutesText(minutes)
  const revision =
    code.commit === null ? '' : `, revision ${code.commit}${code.dirty === true ? ' with uncommitted changes' : ''}`
  const ofCode = manifest.study.parts?.some(({ kind }) => kind === 'code')
    ? '\nThe system runs code. `reproduce` uses its bundle in `results/inputs/`; this command bundles it again, so first install the\npackages that it imports (`npm ci`, if the pack has a `package-lock.json`).'
    : ''
  const ofCredentials =
    credentials.length === 0
      ? ''
      : `\nThe pack has no credentials, so first set these environment variables: ${credentials.join(', ')}.`
  const rows = figures.map(
    (figure) =>
      `| ${cell(figure.title)} | ${figure.files.map((file) => `\`${file}\``).join('<br>')} | \`${command}\` | ${time} |`,
  )
  return `# ${title}

Results of the study \`${name}\`, made with Meanwhile ${version}${revision} on Node.js ${node}: ${design.points} design
points, ${design.runs} runs, seed \`${seed}\`.

## Get Meanwhile

The pack includes Meanwhile, which requires Node.js 20.19 or newer; in this folder,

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
If the runs need code of the author, \`reproduce\` asks before it runs any; in a script, add \`--trust\`.${ofCredentials}

## Figures

Each figure is drawn from \`results/summary.csv\`, which is computed from \`results/runs.csv\`; one command makes both, and
all figures. Times are for one core; runs are spread over all cores of the machine.${ofCode}

| figure | files | command | minutes |
|---|---|---|---|
${rows.length === 0 ? '| none | | | |' : rows.join('\n')}

## Contents

| path | what it is |
|---|---|
${contents.map(([path, what]) => `| \`${path}\` | ${what} |`).join('\n')}
`
}

function cell(text: string): string {
  return text.replaceAll('|', '\\|').replaceAll('\n', ' ')
}
