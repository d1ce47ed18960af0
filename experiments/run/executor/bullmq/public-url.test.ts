import { expect, it } from 'vitest'
import { publicUrl } from './public-url.ts'

it.each([
  ['redis://:p@ss@127.0.0.1:6379', 'redis://***@127.0.0.1:6379'],
  ['--redis=rediss://me:pa/ss@host', '--redis=rediss://***@host'],
  ['redis://host:6379?db=1&password=secret&family=6', 'redis://host:6379?db=1&password=***&family=6'],
  ['redis://host', 'redis://host'],
])('%s is shown without its password', (url, shown) => expect(publicUrl(url)).toBe(shown))
