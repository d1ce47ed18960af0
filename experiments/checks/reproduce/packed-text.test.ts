import { expect, it } from 'vitest'
import { hide, withoutHidden } from '../../../runtime/box/hidden-values.ts'
import { yamlForPack } from './pack-variables.ts'

it('leaves a credential out of a comment, and keeps other comments', () => {
  const packed = yamlForPack('# OLD_PASSWORD: opensesame\n# RETRIES: 3\nmodel: queueing/mmc\n')
  expect(packed).toBe('# OLD_PASSWORD: (left out)\n# RETRIES: 3\nmodel: queueing/mmc\n')
})

it('hides a short password in the message of a run', () => {
  const parameters = { 'api.env.DB_PASSWORD': hide('DB_PASSWORD', 'sesame') }
  expect(withoutHidden('cannot log in with sesame', parameters)).toBe('cannot log in with $DB_PASSWORD')
})
