import { relative } from 'node:path'
import { expect, it } from 'vitest'
import { buildRoot } from '../models/catalogue/package-root.ts'
import { publicTypes } from './package-files.ts'

it('finds the declarations that the exports lead to, and no others', () => {
  const found = publicTypes().map((file) => relative(buildRoot, file).replaceAll('\\', '/'))
  const isPublic = (path: string): boolean => found.includes(`${path}.d.ts`)
  const reached = [
    'engine/index',
    'engine/simulation',
    'models/queueing/mmc/model',
    'models/contract/parameters/parameter',
  ]
  expect(reached.filter((path) => !isPublic(path))).toEqual([])
  expect(['cli/program', 'models/queueing/mmc/validation'].filter(isPublic)).toEqual([])
})
