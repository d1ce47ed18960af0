import { claim, type Claim, type Setting, type Tolerance } from '../../claim.ts'

const paper = 'Jelasity and Babaoglu, T-Man, technical report UBLCS-2004-7; Computer Networks 53, 2009'
const reproduced = 'figures of an independent implementation from the description, one run each'

const early: Tolerance = { relative: 0.05, reason: 'the reference is a single run' }
/** Few links are missing, and they lie in clumps. */
const late: Tolerance = { relative: 0.1, reason: 'the reference is a single run with few missing links' }

function row(sentence: string, parameters: Setting, missing: number, replications: number, tolerance = early): Claim {
  return claim(sentence)
    .from(`${paper}; ${reproduced}`)
    .with(parameters)
    .run({ horizon: Infinity, replications })
    .precision(tolerance === early ? 0.1 : 0.2)
    .tolerance(tolerance)
    .gives({ missing })
}

const large = { nodes: 16_384 }

export default [
  claim('A random view of 20 rarely contains a ring neighbour.')
    .from('elementary: each of n - 1 others is in it with probability c / (n - 1)')
    .with({ cycles: 0 })
    .gives({ missing: 0.980449658 }),
  row('A ring of 1024 nodes has 60 % of its links after three cycles.', { cycles: 3 }, 0.378, 20),
  row('A ring of 1024 nodes has 90 % of its links after four cycles.', { cycles: 4 }, 0.108, 60),
  {
    ...row('A ring of 1024 nodes lacks 2 % of its links after five cycles.', { cycles: 5 }, 0.022, 60, late),
    tolerances: { missing: { ...late, relative: 0.2, loose: true } },
  },
  row('A ring of 16,384 nodes has 8 % of its links after three cycles.', { ...large, cycles: 3 }, 0.92, 3),
  row('A ring of 16,384 nodes has 24 % of its links after four cycles.', { ...large, cycles: 4 }, 0.761, 3),
  row('A ring of 16,384 nodes has half of its links after five cycles.', { ...large, cycles: 5 }, 0.487, 4),
  row('A ring of 16,384 nodes lacks 5 % of its links after ten cycles.', { ...large, cycles: 10 }, 0.048, 6, late),
  row('A ring of 16,384 nodes lacks 2 % of its links after 20 cycles.', { ...large, cycles: 20 }, 0.018, 7, late),
  row('Views of 40 find half the links in four cycles.', { ...large, view: 40, nearest: 20, cycles: 4 }, 0.529, 4),
  row('Views of 40 find 80 % of the links in five cycles.', { ...large, view: 40, nearest: 20, cycles: 5 }, 0.19, 5),
  row(
    'A torus is only slightly slower than a ring: 80 % of its links are missing after four cycles.',
    { ...large, target: 'torus', cycles: 4 },
    0.796,
    4,
  ),
  row('A torus lacks 56 % of its links after five cycles.', { ...large, target: 'torus', cycles: 5 }, 0.561, 5),
  row('Ten random peers per message: 33 % of links in four cycles.', { ...large, random: 10, cycles: 4 }, 0.665, 4),
  row('Ten random peers per message: 64 % of links in five cycles.', { ...large, random: 10, cycles: 5 }, 0.363, 5),
  row('A ring of 131,072 nodes has 12 % of its links after five cycles.', { nodes: 131_072, cycles: 5 }, 0.879, 3),
  row(
    'Gossip with only the closest peer finds half the links in ten cycles.',
    { nearest: 1, cycles: 10 },
    0.49,
    20,
    late,
  ),
]
