import { join } from 'node:path'
import { expect, it } from 'vitest'
import { packageRoot } from '../../../models/framework/package-root.ts'
import { remedyForExample } from './example-libraries.ts'

it('proposes the libraries of the checkout for its examples, and for no other study', () => {
  const remedyIn = (folder: string) => remedyForExample(join(packageRoot, folder))
  for (const folder of ['examples', 'examples/orders']) expect(remedyIn(folder)).toContain('npm run libraries')
  for (const folder of ['.', 'examples-of-mine', '../examples']) expect(remedyIn(folder)).toBeUndefined()
})
