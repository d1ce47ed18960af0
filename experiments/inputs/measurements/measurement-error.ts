/** A file of measurements cannot be read. The message says where, what was given, and what to do. */
export class MeasurementError extends RangeError {
  /** @param place a path, with its line where there is one: `load-test.csv:4` */
  constructor(place: string, problem: string) {
    super(`${place}: ${problem}`)
    this.name = 'MeasurementError'
  }
}
