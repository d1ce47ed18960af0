// Adds up what the steps of .ci/run reported. Says which tests failed and why once more at the end, where whoever
// sees only the last lines of the output finds them, and ends with "N passed, N failed".
// Arguments: a name, a JSON report of Vitest (-: a single command) and an exit code for each step.
// MAY_SKIP: a regular expression for the tests that may be skipped, as "file: name"; any other skip is a failure.
import { readFileSync } from 'node:fs'

const steps = process.argv.slice(2)
const maySkip = new RegExp(process.env.MAY_SKIP ?? '^$')
let [passed, failed] = [0, 0]

function fail(message) {
  failed++
  console.log(`\n${message}`)
}

function filesOf(report) {
  try {
    return JSON.parse(readFileSync(report, 'utf8')).testResults
  } catch {
    return []
  }
}

function countTests(name, files) {
  if (files.every(({ assertionResults }) => assertionResults.length === 0)) fail(`${name} reported no test`)
  for (const { name: path, message, assertionResults } of files) {
    if (message) fail(`${name}: ${path}\n${message}`)
    for (const { status, fullName, failureMessages } of assertionResults) {
      const test = `${path}: ${fullName}`
      if (status === 'passed') passed++
      else if (status === 'failed') fail(`${name}: ${test}\n${failureMessages.join('\n').slice(0, 2000)}`)
      else if (maySkip.test(test)) console.log(`Skipped: ${test}`)
      else fail(`${name}: ${test}\ndid not run`)
    }
  }
}

for (let i = 0; i < steps.length; i += 3) {
  const [name, report, code] = steps.slice(i, i + 3)
  const failedBefore = failed
  if (report !== '-') countTests(name, filesOf(report))
  else if (code === '0') passed++
  if (code !== '0' && failed === failedBefore) fail(`${name} ended with exit code ${code}: its output above says why`)
}
console.log(`${passed} passed, ${failed} failed`)
if (failed > 0) process.exitCode = 1
