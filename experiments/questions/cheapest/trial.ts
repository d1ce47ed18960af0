import type { Question } from './question.ts'
import { SequentialTest } from './sequential-test.ts'
import type { Design, Space } from './space.ts'

/**
 * The test of one design. Its verdict depends on its own runs only. By Bonferroni's inequality all intervals, of every metric at every look
 * at every design, hold together with the stated probability, whichever designs the search picks and although they share their random numbers.
 */
export class Trial extends SequentialTest {
  readonly design: Design
  readonly cost: number

  constructor(question: Question, space: Space, design: Design) {
    super(question, space.parametersOf(design), space.shareOf(design) / question.spaces.length)
    this.design = design
    this.cost = space.costOf(design)
  }
}
