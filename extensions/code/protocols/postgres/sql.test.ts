import { expect, it } from 'vitest'
import { statementOf, statementsOf } from './sql.ts'

it.each([
  ['select "update" from a where b = \'delete\' -- insert', 'SELECT', false],
  ['(SELECT 1) UNION (SELECT 2)', 'SELECT', false],
  ['WITH a AS (SELECT 1) SELECT last_update FROM a', 'SELECT', false],
  ['WITH a AS (SELECT 1) DELETE FROM b', 'DELETE', true],
  ['WITH a AS (DELETE FROM b RETURNING *) SELECT * FROM a', 'SELECT', true],
  ['SELECT * FROM jobs FOR UPDATE SKIP LOCKED', 'SELECT', true],
  ['/* first */ start transaction', 'BEGIN', true],
])('%s is a %s that writes: %s', (text, command, isWrite) => {
  expect(statementOf(text)).toMatchObject({ command, isWrite })
})

it('a semicolon in quotes or in a comment separates nothing', () => {
  const texts = [`SELECT 'it''s;', E'\\';', ";"`, 'DO $a$ $$; $a$ /* ; */', 'DO $$ ; $$']
  expect(statementsOf(`${texts.join('; ')};;`).map(({ text }) => text)).toEqual(texts)
})

it('parameters and the names of columns are found outside strings and brackets', () => {
  const text = `SELECT u.ID, coalesce(a, $2) AS "Full name", (SELECT 1, '$9' FROM b) as n, a + b FROM u WHERE c = $1`
  expect(statementOf(text)).toMatchObject({ parameters: 2, selected: ['id', 'Full name', 'n', ''] })
})
