import { math } from '../../../engine/index.ts'
import { claim, claimsWith } from '../../claim.ts'

const toc = 'Jelasity, Montresor and Babaoglu, ACM TOCS 23(3), 2005'
/** What a cycle leaves of the variance when each node calls once: 1/(2 sqrt(e)). */
const once = math.exp(-0.5) / 2
const lottery = 'a single node has all of the variance at first: the first cycles are a lottery'
const theorem = `${toc}, theorem 3.1: E(2^-phi)`

const factor = claimsWith({ parameters: { start: 'uniform' } })

export default [
  factor('When each node calls once, a cycle leaves 30 % of the variance.')
    .from(`${theorem}, 1/(2 sqrt(e))`)
    .gives({ convergenceFactor: 0.303265, mean: 1 }),
  factor('Two perfect matchings leave a quarter of it.')
    .from(`${theorem}, 1/4`)
    .with({ pairing: 'matching twice' })
    .gives({ convergenceFactor: 0.25, mean: 1 }),
  factor('Pairs at random leave 37 % of it.')
    .from(`${theorem}, 1/e`)
    .with({ pairing: 'random pairs' })
    .gives({ convergenceFactor: 0.367879, mean: 1 }),
  factor('A thousand nodes converge as fast as many.')
    .from(`${theorem}: independent of the size`)
    .with({ nodes: 1000 })
    .gives({ convergenceFactor: 0.303265, mean: 1 }),
  factor('A hundred thousand nodes converge as fast as few.')
    .from(`${theorem}: independent of the size`)
    .with({ nodes: 100_000 })
    .gives({ convergenceFactor: 0.303265, mean: 1 }),
  factor('When half of the exchanges fail, random pairs need twice the cycles.')
    .from(`${toc}, section 6.2: exp(P - 1)`)
    .with({ pairing: 'random pairs', linkFailure: 0.5 })
    .gives({ convergenceFactor: 0.606531, mean: 1 }),
  factor('When a fifth of the exchanges fails, a cycle in which each calls once leaves 40 % of the variance.')
    .from(`${theorem}, with phi thinned out: (1 - 0.8/2) exp(-0.8/2)`)
    .with({ linkFailure: 0.2 })
    .gives({ convergenceFactor: 0.402192, mean: 1 }),
  factor('When a fifth of the exchanges fails, two matchings leave 36 %.')
    .from(`${theorem}, with phi thinned out: (1 - 0.8/2)^2`)
    .with({ pairing: 'matching twice', linkFailure: 0.2 })
    .gives({ convergenceFactor: 0.36, mean: 1 }),
  factor(
    'When a fifth of the messages is lost, random pairs leave 49 % of the variance: of an exchange without a reply one half is done.',
  )
    .from(
      `${theorem}: the variance falls by 1/N an exchange, by half of that where only one side takes the mean: exp(-0.8 (0.8 + 0.2/2))`,
    )
    .with({ pairing: 'random pairs', messageLoss: 0.2 })
    .gives({ convergenceFactor: 0.486752, mean: 1 }),
  claim('After 20 cycles no more than 4e-11 of the variance is left.')
    .from(`${theorem}, (1/(2 sqrt(e)))^20`)
    .with({ start: 'uniform', nodes: 100_000 })
    .gives({ variance: math.pow(once, 20) }),
  claim('One value of N among N nodes is known to all within some millionths after 30 cycles: they count themselves.')
    .from(`${toc}, section 5: the mean is 1/N, and the variance, N at first, falls by 1/(2 sqrt(e)) a cycle`)
    .with({ start: 'peak', cycles: 30 })
    .tolerance({ relative: 0.02, reason: lottery })
    .gives({ sizeEstimate: 1, convergenceFactor: once }),
  claim('From a peak the variance falls at the same rate.')
    .from(`${theorem}, 1/(2 sqrt(e)), whatever the values are`)
    .with({ start: 'peak', nodes: 100_000 })
    .tolerance({ relative: 0.02, reason: lottery })
    .gives({ convergenceFactor: 0.303265 }),
  claim('Knowing twenty random nodes is nearly as good as knowing all, and knowing three is not.')
    .from(`${toc}, section 4: the factor on random overlays of growing degree`)
    .with({ start: 'uniform', nodes: 1000 })
    .order({ convergenceFactor: { falls: [{ neighbours: 3 }, { neighbours: 6 }, { neighbours: 20 }] } }),
]
