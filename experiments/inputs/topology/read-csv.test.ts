import { describe, expect, it } from 'vitest'
import { latencies } from '../../../engine/index.ts'
import { readEdgeList, type EdgeListOptions } from './read-edge-list.ts'
import { readLatencyMatrix } from './read-latency-matrix.ts'

const read = (text: string, options: Partial<EdgeListOptions> = {}): ReturnType<typeof readEdgeList> =>
  readEdgeList(text, { file: 'net.csv', ...options })

describe('a list of edges in CSV', () => {
  it('gives a connection for each row, and hosts in order of appearance', () => {
    const topology = read('# a comment\nto,from,bandwidth,latency,colour\nb,a,1Gbps,10ms,red\n\n"c, d", b ,5e6,0.25,\n')
    expect([topology.name(0), topology.name(1), topology.name(2)]).toEqual(['a', 'b', 'c, d'])
    expect([...topology.latency]).toEqual([0.01, 0.01, 0.25, 0.25])
    expect([...topology.bandwidth]).toEqual([1e9, 1e9, 5e6, 5e6])
    expect(topology.linkName(2)).toBe('b->c, d')
  })

  it('takes the hosts given, in their order, also those without an edge', () => {
    const topology = read('from,to,latency,bandwidth\na,b,1,1\n', { hosts: ['z', 'b', 'a'] })
    expect([topology.hosts, topology.host('b'), topology.degree(0)]).toEqual([3, 1, 0])
  })

  it('takes other columns, units and defaults when told', () => {
    const topology = read('u,v,ms\na,b,7\nb,c,\n', {
      columns: { from: 'u', to: 'v', latency: 'ms' },
      units: { latency: 'ms' },
      defaults: { latency: 1, bandwidth: 10 },
    })
    expect([...topology.latency, topology.bandwidth[0]]).toEqual([0.007, 0.007, 1, 1, 10])
  })

  it('takes no default where another column seems to say it', () => {
    const text = 'from,to,delay_ms,colour\na,b,7,red\n'
    const defaults = { latency: 1, bandwidth: 10 }
    expect(() => read(text, { defaults })).toThrow(
      'net.csv, line 1: there is no column "latency", and "delay_ms" looks like it. Set columns: { latency: \'delay_ms\' }; ' +
        'to use the default latency for all edges, leave that column out of the file.',
    )
    expect(read(text, { defaults, columns: { latency: 'delay_ms' } }).latency[0]).toBe(0.007)
    expect(read('from,to,colour\na,b,red\n', { defaults }).latency[0]).toBe(1)
  })

  it('takes the units that columns have in their names', () => {
    const text = 'from,to,latency (ms),bandwidth [Mbps]\na,b,7,100\n'
    const { latency, bandwidth } = read(text, { defaults: { latency: 1 } })
    expect([latency[0], bandwidth[0]]).toEqual([0.007, 1e8])
    expect(read(text.replace('(ms)', '(one-way)')).latency[0]).toBe(7)
    expect(read(text, { units: { latency: 'us' } }).latency[0]).toBe(7e-6)
  })

  it('takes columns by number where there is no header', () => {
    const options = { columns: { from: 1, to: 2, latency: 4 }, defaults: { bandwidth: 10 } }
    expect([...read('a b 9 0.5\nb c 9 0.25\n', options).latency]).toEqual([0.5, 0.5, 0.25, 0.25])
    expect(() => read('a b 9\n', options)).toThrow('net.csv, line 1: 3 cells, expected column 4 for "latency".')
    expect(() => read('a b 9 1\n', { columns: { from: 1, to: 2 } })).toThrow('expected a column for "latency".')
  })

  it('pairs rows there and back when directed', () => {
    const topology = read('from,to,latency,bandwidth\na,b,1,1\nb,c,2,1\nb,a,3,1\n', { directed: true })
    expect([topology.links, topology.latency[1], topology.has(3)]).toEqual([4, 3, false])
  })

  it('has links beside each other when told', () => {
    const text = 'from,to,latency,bandwidth\na,b,1,1\nb,a,1,1\n'
    expect(read(text, { parallel: true }).links).toBe(4)
    expect(() => read(text)).toThrow('is already defined')
  })

  it('leaves out edges from a host to itself, but not the host', () => {
    const topology = read('from,to,latency,bandwidth\na,a,1,1\nb,c,1,1\n')
    expect([topology.hosts, topology.links, topology.degree(0)]).toEqual([3, 2, 0])
  })

  const header = 'from,to,latency,bandwidth\n'
  it.each([
    ['', 'net.csv: the file is empty, expected a header and edges.'],
    [header, 'net.csv: there is no edge'],
    ['from,to,latenzy,bandwidth\n', 'net.csv, line 1: column "latency" is missing. Did you mean "latenzy"?'],
    ['from,to,latency,bandwidth,to\n', 'net.csv, line 1: column "to" appears twice.'],
    [`${header}a,b,1,1\na,c,,1\n`, 'net.csv, line 3, column "latency": the cell is empty.'],
    [`${header}a,,1,1\n`, 'net.csv, line 2, column "to": the cell is empty.'],
    [`${header}a,b,1\n`, 'net.csv, line 2, column "bandwidth": the cell is empty.'],
    [`${header}a,b,1,1,1\n`, 'net.csv, line 2: 5 cells, expected the 4 of the header.'],
    [`${header}a,b,soon,1\n`, 'net.csv, line 2, column "latency": "soon": expected a duration'],
    [`${header}a,b,1,0\n`, 'net.csv, line 2: Link "a->b", bandwidth = 0: expected a number of bits per second > 0.'],
    [
      `${header}a,b,1,1\nb,a,1,1\n`,
      'net.csv, line 3: the edge between "b" and "a" is already defined (net.csv, line 2).',
    ],
    [`${header}"a,b,1,1\n`, 'net.csv, line 2: this is not valid CSV: quote not closed'],
  ])('says where it is wrong (%#)', (text, message) => {
    expect(() => read(text)).toThrow(message)
  })

  it.each(['BERN', 'Bern.', 'Ｂｅｒｎ'])(
    'asks whether Bern and %s are one host, unless the hosts are given',
    (name) => {
      const text = `${header}Bern,b,1,1\n${name},c,1,1\n`
      expect(() => read(text)).toThrow(`net.csv, line 3: "${name}" is almost "Bern" (net.csv, line 2).`)
      expect(read(text, { hosts: ['Bern', name, 'b', 'c'] }).hosts).toBe(4)
    },
  )

  it('says which host of an edge is not among those given', () => {
    expect(() => read(`${header}alpha,betta,1,1\n`, { hosts: ['alpha', 'beta'] })).toThrow(
      'net.csv, line 2: there is no host "betta". Did you mean "beta"?',
    )
  })
})

describe('a latency matrix in CSV', () => {
  const matrix = (text: string, unit?: string): ReturnType<typeof readLatencyMatrix> =>
    readLatencyMatrix(text, unit === undefined ? { file: 'rtt.csv' } : { file: 'rtt.csv', unit })

  it('is read by the names of rows and columns, in whatever order rows are', () => {
    const { names, rows } = matrix('to,fra,nyc,sin\nnyc,41,,120\nfra,,40ms,80\nsin,81,0.12s,0\n', 'ms')
    expect(names).toEqual(['fra', 'nyc', 'sin'])
    const model = latencies.matrix(rows, { names })
    expect([model.latency(0, 1), model.latency(1, 0), model.latency(2, 1)]).toEqual([0.04, 0.041, 0.12])
  })

  it.each(['0 1.5 3\n1.5 0 2\n3 2 0\n', '# ping in ms\n0,1500,3000\n1500,0,2000\n3000,2000,0\n'])(
    'may be of numbers alone: %j',
    (text) => {
      const { names, rows } = matrix(text)
      expect(names).toEqual(['0', '1', '2'])
      expect(rows.map((row) => [...row])).toEqual([
        [0, 1.5, 3],
        [1.5, 0, 2],
        [3, 2, 0],
      ])
    },
  )

  it('takes the unit in its first cell', () => {
    expect(matrix('from (ms),a,b\na,0,7\nb,8,0\n').rows[0]![1]).toBe(0.007)
  })

  it.each([
    ['', 'rtt.csv: expected a header'],
    ['x,a,b\na,0,1\nb,,0\n', 'rtt.csv, line 3, row "b", column "a": the entry is missing.'],
    ['x,a,b\na,0\nb,1,0\n', 'rtt.csv, line 2, row "a", column "b": the entry is missing.'],
    ['x,a,b\na,0,-1\nb,1,0\n', 'rtt.csv, line 2, row "a", column "b": a latency of -1 s, expected a number >= 0.'],
    ['x,a,b\na,0,far\nb,1,0\n', 'rtt.csv, line 2, row "a", column "b": "far": expected a duration'],
    ['x,a,b\na,0,1\n', 'rtt.csv: row "b" is missing'],
    ['x,a,b\na,0,1\nc,1,0\n', 'rtt.csv, line 3, row "c": there is no column of that name.'],
    [
      'x,Bern,b\nBERN,0,1\nb,1,0\n',
      'rtt.csv, line 2, row "BERN": there is no column of that name. Did you mean "Bern"?',
    ],
    ['x,a,b\na,0,1\na,0,1\n', 'rtt.csv, line 3, row "a": the row appears twice.'],
    ['x,a,b\na,0,1,2\n', 'rtt.csv, line 2, row "a": 3 entries, expected one for each of 2 columns.'],
    ['x,a,,b\na,0,1,2\n', 'rtt.csv, line 1: column 3 has no name.'],
    ['0,1,2\n1,0,3\n', 'rtt.csv: 2 rows of numbers and 3 columns, expected a square matrix'],
    ['x,a,a\n', 'rtt.csv, line 1: column "a" appears twice.'],
  ])('says where it is wrong (%#)', (text, message) => {
    expect(() => matrix(text)).toThrow(message)
  })
})
