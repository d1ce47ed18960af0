import { expect, it } from 'vitest'
import { packedDesign, packedManifest } from './packed-text.ts'

it('has only the table of a design, as a clean CSV file', () => {
  expect(packedDesign('# for Anna\nservers;serviceTime\n1;0,5\n\n2;1,5\n')).toBe('servers,serviceTime\n1,0.5\n2,1.5\n')
})

it('has the packages of a project, and not its scripts', () => {
  const packed = packedManifest('{ "type": "module", "scripts": { "deploy": "x" }, "dependencies": { "a": "1" } }')
  expect(JSON.parse(packed)).toEqual({ type: 'module', dependencies: { a: '1' } })
})
