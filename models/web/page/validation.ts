import { claim } from '../../claim.ts'

const kurose = 'Kurose and Ross, Computer Networking (3rd ed. 2005), section 2.2'
const nielsen = 'Nielsen et al., SIGCOMM 1997, abstract'
/** Round trips alone take time. */
const wide = { bandwidth: 'unlimited', initialWindow: 'unlimited' }

export default [
  claim('A connection for each of 43 requests takes two round trips each.')
    .from(`${kurose}: (n + 1) 2 RTT + S / B`)
    .with({ mode: 'non-persistent' })
    .gives({ pageTime: 9.928, opened: 43 }),
  claim('Over a connection that persists it is one round trip each, and one to open it.')
    .from(`${kurose}: RTT + (n + 1) RTT + S / B`)
    .with({ mode: 'persistent' })
    .gives({ pageTime: 5.728, opened: 1, requests: 43 }),
  claim('Pipelined, all images together take one round trip.')
    .from(`${kurose}: 3 RTT + S / B`)
    .with({ mode: 'pipelined' })
    .gives({ pageTime: 1.628 }),
  claim('With a connection each, all of them start slowly.')
    .from('Kurose and Ross (2005), section 3.7.2: 1.38851 s for 100 kB and 0.522848 s for 5 kB')
    .with({ mode: 'non-persistent', mss: 536, initialWindow: 1, htmlSize: '100kB', objects: 10, objectSize: '5kB' })
    .tolerance({ relative: 1e-5, reason: 'printed with six digits' })
    .gives({ pageTime: 1.38851 + 10 * 0.522848 }),
  claim('Over a satellite, a second away and back, slow start takes five round trips for five kilobytes.')
    .from('Kurose and Ross (2005), section 3.7.2: 2 RTT + O / R + 3 (RTT + S / R) - 7 S / R for ten segments')
    .with({ mode: 'non-persistent', mss: 536, initialWindow: 1, htmlSize: 5360, objects: 0, rtt: '1s' })
    .gives({ pageTime: 5 + 0.04288 - 4 * 0.004288, packets: 23 }),
  claim('To ask whether 43 things have changed takes 44 round trips over one connection.')
    .from(`${kurose}; RFC 9110, section 15.4.5: a reply that says so has no content`)
    .with({ cached: 1 })
    .gives({ pageTime: 4.4, requests: 43 }),
  claim('Pipelined it takes three, and eight packets.')
    .from(`${kurose}; two to open the connection, and a request, a reply and an acknowledgement twice`)
    .with({ mode: 'pipelined', cached: 1 })
    .gives({ pageTime: 0.3, packets: 8, bytes: 0 }),
  claim('With a connection for each question it takes 215 packets.')
    .from('Two to open each connection, a request, a reply and its acknowledgement')
    .with({ mode: 'non-persistent', cached: 1 })
    .gives({ pageTime: 8.6, packets: 215 }),
  claim('Pipelined requests over one connection are quicker than those over four at a time, with fewer packets.')
    .from(`${nielsen}: in all networks that were measured`)
    .with({ rtt: '90ms', requestSize: 200, headSize: 200, packetHeader: 40 })
    .order({
      pageTime: { with: { mode: 'pipelined' }, is: 'less', than: { mode: 'non-persistent', connections: 4 } },
      packets: { with: { mode: 'pipelined' }, is: 'less', than: { mode: 'non-persistent', connections: 4 } },
    }),
  claim('Four connections at a time, one for each request, take 24 round trips.')
    .from(`${kurose}: two for the page and for each four of the images`)
    .with({ ...wide, mode: 'non-persistent', connections: 4 })
    .gives({ pageTime: 2.4, opened: 43 }),
  claim('Four that persist take 14.')
    .from(`${kurose}: two for the page, one in which the first of them is alone, and eleven for the rest`)
    .with({ ...wide, connections: 4 })
    .gives({ pageTime: 1.4, opened: 4 }),
  claim('A server that works 10 ms on a request adds 43 times that, pipelined or not.')
    .from('Arithmetic: one processor, and nothing else is slower')
    .with({ ...wide, mode: 'pipelined', serverTime: '10ms' })
    .gives({ pageTime: 0.3 + 43 * 0.01 }),
  claim('Heads of 250 B take 2 ms each way for each request.')
    .from('Arithmetic; 28 segments for the page, 3 for an image, as many acknowledgements, and 45 other packets')
    .with({ requestSize: 250, headSize: 250 })
    .gives({ pageTime: 5.728 + 43 * 0.004, bytes: 166_000 + 43 * 500, packets: 2 * (28 + 42 * 3) + 45 }),
  claim('Headers of 40 B on each of 353 packets are 14 kB.')
    .from('Arithmetic')
    .with({ packetHeader: 40 })
    .gives({ bytes: 166_000 + 353 * 40 }),
  claim('When half of it is there, and half of that may be used, ten of 40 requests are spared.')
    .from('Arithmetic; 20 more are answered without content')
    .with({ cached: 0.5, fresh: 0.5, objects: 39, htmlSize: '3kB' })
    .gives({ requests: 30, bytes: 60_000 }),
]
