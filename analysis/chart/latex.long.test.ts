import { spawnSync } from 'node:child_process'
import { writeFileSync } from 'node:fs'
import { join } from 'node:path'
import { expect, it } from 'vitest'
import { scratchFolder } from '../scratch-folder.ts'
import { latexText, latexWarnings } from './latex.ts'

/** The characters below U+2100 that are written without a warning, also with their accents as characters of their own. */
const accepted = Array.from({ length: 0x2100 }, (_, code) => String.fromCodePoint(code))
  .flatMap((letter) => [...new Set([letter, letter.normalize('NFD')])])
  .map((letter) => latexText(`a${letter}b`))
  .filter((latex) => latexWarnings('text', latex).length === 0)

it.each([
  ['its default encoding', ''],
  ['T1', '\\usepackage[T1]{fontenc}'],
])('pdfLaTeX with %s compiles every letter that gets no warning', (_, preamble) => {
  using folder = scratchFolder('latex')
  const caption = `\\begin{figure}\\caption{${latexText('«ą þ Ħ ŧ ĸ ŉ»')}}\\end{figure}\\listoffigures`
  const body = `${accepted.join('\n\n')}\n${caption}`
  writeFileSync(
    join(folder.path, 'letters.tex'),
    `\\documentclass{article}${preamble}\\begin{document}\n${body}\n\\end{document}\n`,
  )
  // The second pass reads the caption back from the list of figures.
  for (let pass = 0; pass < 2; pass++) {
    const { status, stdout } = spawnSync('pdflatex', ['-interaction=nonstopmode', 'letters'], { cwd: folder.path })
    expect(String(stdout).match(/^!.*/gm)).toBeNull()
    expect(status).toBe(0)
  }
})

it('gives no warning for the letters of European languages', () => {
  const letters = String.fromCodePoint(...Array.from({ length: 0xe0 }, (_, i) => 0xa0 + i))
  expect(latexWarnings('text', latexText(letters))).toEqual([])
})
