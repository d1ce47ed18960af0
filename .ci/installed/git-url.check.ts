import { mkdirSync, mkdtempSync, rmSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { afterAll, expect, it } from 'vitest'
import { does, expectReadmeToWork, root } from './shell.ts'

// npm fetches a git URL without compiled files, and builds the package in a folder of its own.

const place = mkdtempSync(join(tmpdir(), 'meanwhile-git-'))
afterAll(() => rmSync(place, { recursive: true, force: true }))

it('installs from a git URL, and runs as the checkout does', async () => {
  // A repository of its own, of the files as they are: the checkout may have none, or one with a part of its history.
  const repository = join(place, 'repository')
  const git = `git --git-dir='${repository}/.git' --work-tree='${root}' -c user.name=test -c user.email=test@localhost`
  does(`git init -q '${repository}' && ${git} add . && ${git} commit -q -m all`, place)
  const project = join(place, 'project')
  mkdirSync(project)
  // npm 12 refuses git addresses by default.
  does('npm init -y && echo allow-git=root > .npmrc', project)
  does(`npm install 'git+file://${repository}'`, project)
  await expectReadmeToWork(project)
  const command = 'run queueing/mmc --warm-up 10 --horizon 100 --replications 2 --csv 2> /dev/null'
  expect(does(`npx --no meanwhile ${command}`, project)).toBe(does(`node '${root}/dist/cli/main.js' ${command}`, root))
})
