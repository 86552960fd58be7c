/** `npm run sweep:bash`: each seed's line must do what the real programs do, or be refused with a reason. */
import { writeFileSync } from 'node:fs'
import { parseArguments, wholeNumber } from '../../cli/arguments.ts'
import { compare } from './compare-lines.ts'
import { drawCase } from './ordinary-lines.ts'
import { runReal } from './real-shell.ts'

export function main(argv: string[]): number {
  const { values } = parseArguments(
    argv,
    {
      seeds: { type: 'string' },
      from: { type: 'string' },
      record: { type: 'string' },
      refusals: { type: 'boolean' },
    },
    'sweep:bash [--seeds N] [--from SEED] [--refusals] [--record FILE]',
  )
  const seeds = wholeNumber('--seeds', values.seeds ?? '2000')
  const from = wholeNumber('--from', values.from ?? '1')
  if (!/coreutils.*GNU Make/s.test(runReal({ line: 'cat --version; make --version' }).output))
    throw new Error('This sweep needs bash, GNU coreutils and GNU make.')
  const totals = { equal: 0, refused: 0, different: 0 }
  let recorded = ''
  for (let seed = from; seed < from + seeds; seed++) {
    const testCase = drawCase(seed)
    const expected = runReal(testCase)
    const { verdict, reason, actual } = compare(testCase, expected)
    totals[verdict]++
    recorded += `${JSON.stringify({ ...testCase, expected, verdict })}\n`
    if (reason && values.refusals)
      process.stdout.write(`seed ${seed}: ${testCase.line}\n  ${reason}\n`)
    if (verdict !== 'different') continue
    process.stdout.write(`seed ${seed}: ${testCase.line}\n`)
    for (const [label, value] of Object.entries({
      makefile: testCase.makefile,
      real: expected,
      simulated: actual,
    }))
      if (value) process.stdout.write(`  ${label}: ${JSON.stringify(value)}\n`)
  }
  if (values.record) writeFileSync(values.record, recorded)
  process.stdout.write(
    `${seeds} lines: ${totals.equal} equal, ${totals.refused} refused with a reason, ${totals.different} different\n`,
  )
  return totals.different > 0 ? 1 : 0
}
