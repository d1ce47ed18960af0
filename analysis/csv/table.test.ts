import seedrandom from 'seedrandom'
import { describe, expect, it } from 'vitest'
import { type TableForm, tableRows } from './table.ts'

const fail = (line: number, problem: string): Error => new Error(`line ${line}: ${problem}`)
const cells = (text: string, form?: TableForm): (readonly string[])[] =>
  tableRows(text, fail, form).map((row) => row.cells)

const clean = [
  ['servers', 'rate'],
  ['4', '1.5'],
  ['8', '6.25'],
]

describe('a table as people save it', () => {
  it.each([
    ['line feeds', 'servers,rate\n4,1.5\n8,6.25\n'],
    ['returns and line feeds', 'servers,rate\r\n4,1.5\r\n8,6.25\r\n'],
    ['line ends of all kinds', 'servers,rate\r4,1.5\n8,6.25\r\n'],
    ['no last line end', 'servers,rate\n4,1.5\n8,6.25'],
    ['a byte-order mark', '\uFEFFservers,rate\n4,1.5\n8,6.25\n'],
    ['quotes and spaces', '"servers", "rate"\n"4", 1.5 \n\u00a08,"6.25"\n'],
    ['semicolons and decimal commas', 'servers;rate\n4;1,5\n8;6,25\n'],
    ['tabs', 'servers\trate\n4\t1.5\n8\t6.25\n'],
    ['a note of the separator', 'sep=;\r\nservers;rate\r\n4;1,5\r\n8;6,25\r\n'],
    ['empty rows', '\nservers,rate\n4,1.5\n,\n\n8,6.25\n,\n,\n'],
    ['empty columns', ',servers,rate,,\n,4,1.5,,\n,8,6.25,,\n'],
    ['more cells in empty columns', 'servers,rate\n4,1.5,\n8,6.25,,\n'],
  ])('is the same with %s', (_, text) => expect(cells(text)).toEqual(clean))

  it('knows the line of each row', () => {
    const rows = tableRows('sep=,\n\na,b\r\n"1\r\n2",3\n4,5\n', fail)
    expect(rows.map(({ line }) => line)).toEqual([3, 5, 6])
  })

  it.each([{}, { comments: true }, { exact: true }, { spaces: true }])(
    'has the same rows whether quotes stand in it or not, with %o',
    (form) => {
      const text = 'a,b, c\n# 1,2,3\n # 4,5,6\n\n 7 ,,8#\n9,\u00a010 ,#11\n\t12,13,\n,,\n14,15,16,17\n'
      const withQuotes = tableRows(`${text}"18",19,20\n`, fail, form)
      expect(tableRows(`${text}18,19,20\n`, fail, form)).toEqual(withQuotes)
    },
  )

  it('has the rows that the CSV parser finds, with quotes of any kind', () => {
    const random = seedrandom('quoted cells')
    const kinds = ['a', ' 1 ', '', '""', '"b,c"', '"d ""e"""', '"f\ng"', '"#h"', '" i "']
    const cell = (): string => kinds[Math.floor(random() * kinds.length)]!
    for (let i = 0; i < 200; i++) {
      const text = `x,y,z\n${Array.from({ length: 5 }, () => [cell(), cell(), cell()].join()).join('\n')}\n# j\n`
      // A space before a quote is left to the parser.
      expect(tableRows(`${text}1,2,"3"`, fail, { comments: true })).toEqual(
        tableRows(`${text}1,2, "3"`, fail, { comments: true }),
      )
    }
  })

  it('has one column where nothing parts the cells', () => {
    expect(cells('service\nuniform(1, 2)\n')).toEqual([['service'], ['uniform(1, 2)']])
  })

  it('may have comments, on lines of their own', () => {
    expect(cells('# from, to\na,b\nrack#1,2\n', { comments: true })).toEqual([
      ['a', 'b'],
      ['rack#1', '2'],
    ])
  })

  it('takes no row for a comment that begins with the error of a spreadsheet', () => {
    expect(cells('a,b\n#DIV/0!,2\n', { comments: true })[1]).toEqual(['#DIV/0!', '2'])
  })

  it('may have spaces between cells', () => {
    expect(cells('from  to\n a 10 \n', { spaces: true })).toEqual([
      ['from', 'to'],
      ['a', '10'],
    ])
  })

  it('keeps a thousand that could be a one', () => expect(cells('a;b\n1,000;2\n')[1]).toEqual(['1,000', '2']))

  it('asks whether a point parts thousands where semicolons part the cells', () => {
    for (const table of ['a;b\n1.024;2\n', 'a;b\n1.024;2048\n'])
      expect(() => cells(table)).toThrow('line 2: "1.024" can be 1024 or 1.0240, and no other cell shows which')
    for (const other of ['0.5', '2.5', '1.0240']) expect(cells(`a;b\n1.024;${other}\n`)[1]).toEqual(['1.024', other])
    expect(cells('a;b\n1.024;x\n2048;y\n')[1]).toEqual(['1.024', 'x'])
    expect(cells('a,b\n1.024,2\n')[1]).toEqual(['1.024', '2'])
  })

  it('refuses points beside decimal commas', () => {
    expect(() => cells('a;b\n1,5;2\n1.234;2\n')).toThrow(
      'line 3: "1.234" has a decimal point and "1,5" a decimal comma',
    )
  })

  it.each([
    'Load test 5 Jan\na,b,c\n1,2,3\n',
    '\nMeasured in May,,\n,,\na,b,c\n1,2,3\n',
    'Load test, 5 Jan\nby the team\n\na,b,c\n1,2,3\n',
    '"Load test; May, June"\r\na\tb\tc\r\n1\t2\t3\r\n',
    'Load test, 5 Jan, Berlin\n\na,b,c\n1,2,3\n',
    'sep=;\nMay, June, July\na;b;c\n1;2;3\n',
  ])('skips the title in %j, and keeps the numbers of the lines', (text) => {
    const rows = tableRows(text, fail)
    expect(rows.map((row) => row.cells.join())).toEqual(['a,b,c', '1,2,3'])
    expect(rows[1]!.line).toBe(text.split('\n').length - 1)
  })

  it.each([
    'Time,200,404\n05.01.2026 09:07:00,120,3\n',
    'Time;ok;404\n05.01.2026 09:07:00;120;3\n',
    '200\t404\ttime (s)\n120\t3\t0,5\n',
  ])('reads %j, whose names are numbers, the same with a title', (text) => {
    for (const title of ['Load by status\n', 'Load by status, 5 Jan\n\n'])
      expect(cells(title + text)).toEqual(cells(text))
  })

  it('takes the name of a single column for no title', () => {
    expect(cells('latency\n1,5\n2,5\n')).toEqual([['latency'], ['1,5'], ['2,5']])
    expect(cells('time\nJan 5, 2026\nJan 6, 2026\n')[0]).toEqual(['time'])
  })

  it('refuses a single cell above rows of values', () => {
    expect(() => cells('\nlatency (ms),,\na,2,3\nb,2,3\n')).toThrow(
      'line 2: "latency (ms)" is the only cell in the first row; expected a name for each column there',
    )
  })

  it('refuses the frame that a table has on a page', () => {
    expect(() => cells('\n```csv\na,b\n"1","2"\n```\n')).toThrow('line 2: a line of ``` is a Markdown fence')
  })

  it('names the line of an open quote', () => {
    expect(() => cells('a,b\n"1,2\n3,4\n')).toThrow(/^line \d: this is not valid CSV: quote not closed/)
  })
})
