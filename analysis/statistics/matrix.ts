export type Vector = readonly number[]
export type Matrix = readonly Vector[]

/** The scalar product, over the length of the first vector. */
export const dot = (a: Vector, b: Vector): number => a.reduce((sum, value, i) => sum + value * b[i]!, 0)

export const sum = (values: Vector): number => values.reduce((total, value) => total + value, 0)

/** The largest absolute value; 0 of none. */
export const maxNorm = (values: Vector): number => values.reduce((most, value) => Math.max(most, Math.abs(value)), 0)

/** A symmetric positive definite matrix as L Lᵀ. */
export class Cholesky {
  private readonly lower: number[][] = []
  /** Whether a row depends on the rows before it. Its pivot is then raised to a small positive number. */
  readonly isSingular: boolean = false

  constructor(size: number, entry: (row: number, column: number) => number) {
    for (let i = 0; i < size; i++) {
      const row: number[] = []
      for (let j = 0; j < i; j++) row.push((entry(i, j) - dot(row, this.lower[j]!)) / this.lower[j]![j]!)
      const pivot = entry(i, i) - dot(row, row)
      // A matrix of estimated correlations can be slightly indefinite.
      const leastPivot = 1e-12 * entry(i, i)
      if (!(pivot > leastPivot)) this.isSingular = true
      row.push(Math.sqrt(Math.max(pivot, leastPivot)))
      this.lower.push(row)
    }
  }

  /** The diagonal of L. The square of its product is the determinant. */
  get diagonal(): number[] {
    return this.lower.map((row, i) => row[i]!)
  }

  /** L⁻¹ v: errors that have this covariance become independent, with variance 1. */
  whiten(vector: Vector): number[] {
    const white: number[] = []
    for (const [i, row] of this.lower.entries()) white.push((vector[i]! - dot(white, row)) / row[i]!)
    return white
  }

  /** The x for which L Lᵀ x = `right`. */
  solve(right: Vector): number[] {
    const { lower } = this
    const solution = this.whiten(right)
    for (let i = lower.length - 1; i >= 0; i--) {
      for (let j = i + 1; j < lower.length; j++) solution[i]! -= lower[j]![i]! * solution[j]!
      solution[i]! /= lower[i]![i]!
    }
    return solution
  }

  inverse(): number[][] {
    return this.lower.map((_, i) => this.solve(this.lower.map((__, j) => Number(i === j))))
  }
}
