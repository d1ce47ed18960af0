// Adds up what the test suites of .ci/run reported. Says which tests failed and why once more at the end, where whoever
// sees only the last lines of the output finds them, and ends with "N passed, N failed".
// Arguments: a name, a JSON report of Vitest (-: a single command) and an exit code for each suite.
// MAY_SKIP: a regular expression for the files in which tests may be skipped on this machine; a skip in any other is a failure.
import { readFileSync } from 'node:fs'

const suites = process.argv.slice(2)
let [passed, failed] = [0, 0]
let skipped = 0
const skippedIn = new Set()
const maySkip = new RegExp(process.env.MAY_SKIP ?? '')
for (let i = 0; i < suites.length; i += 3) {
  const [name, file, code] = suites.slice(i, i + 3)
  let report = { numPassedTests: file === '-' && code === '0' ? 1 : 0, numFailedTests: 0, testResults: [] }
  try {
    if (file !== '-') report = JSON.parse(readFileSync(file, 'utf8'))
  } catch {
    console.log(`${name} wrote no report`)
  }
  passed += report.numPassedTests
  failed += report.numFailedTests || (code === '0' ? 0 : 1)
  for (const { name: path, message, assertionResults } of report.testResults) {
    if (message) console.log(`\n${name}: ${path}\n${message}`)
    for (const { status, fullName, failureMessages } of assertionResults) {
      if (status === 'skipped' || status === 'pending') {
        skipped++
        skippedIn.add(path)
        if (!maySkip.test(path)) {
          failed++
          console.log(`\n${name}: ${path}: ${fullName}\nwas skipped, though this machine has what it needs`)
        }
      }
      if (status === 'failed')
        console.log(`\n${name}: ${path}: ${fullName}\n${failureMessages.join('\n').slice(0, 2000)}`)
    }
  }
  if (code !== '0' && !report.numFailedTests && file !== '-') {
    console.log(`\n${name} ended with exit code ${code} though no test failed: its output above says why`)
  }
}
// One that is skipped for want of a service proves nothing.
if (skipped > 0) console.log(`\nTests skipped: ${skipped}, in\n${[...skippedIn].join('\n')}`)
console.log(`${passed} passed, ${failed} failed`)
if (failed > 0) process.exitCode = 1
