import { execFileSync } from 'node:child_process'
import { expect, it } from 'vitest'
import { runHere as run } from '../../testing/run-here.ts'

it.skipIf(process.platform === 'win32')('completes commands, options, models and studies in bash', async () => {
  const { out } = await run('completion', 'bash')
  const completed = (...words: string[]): string[] => {
    const typed = `COMP_WORDS=(meanwhile ${words.join(' ')}); COMP_CWORD=${words.length}; _meanwhile`
    const script = `${out}\n${typed}; printf '%s\\n' "\${COMPREPLY[@]}"`
    return execFileSync('bash', ['-c', script], { encoding: 'utf8' }).trim().split('\n')
  }
  expect(completed('swee')).toEqual(['sweep'])
  expect(completed('run', 'queueing/mm')).toEqual(['queueing/mmc', 'queueing/mmck'])
  expect(completed('sweep', 'systems/autosc')).toContain('systems/autoscaler-misled')
  expect(completed('fit', '--in')).toEqual(['--interarrival'])
})

it('knows fish, and refuses other shells', async () => {
  expect((await run('completion', 'fish')).out).toMatch(/^complete -c meanwhile .* -a run -d 'simulate/m)
  expect((await run('completion', 'tcsh')).err).toContain('Expected one of bash, zsh, fish.')
})
