/** The whole system: a late command must cost no more than an early one, and a build on 80 processors no more per event than one on 8. */
import { defaultInputs, runScenario } from '../src/scenario/runner/run.ts'
import { wholeSystem } from '../src/systems/shell/scenarios/whole-system/document.ts'
import { continuedSession } from '../src/testing/shell/continued.ts'
import { typed } from '../src/testing/shell/session.ts'
import { limitedRatio, median, row, time, usedBytes } from './statistics.ts'

function hundredthCommand() {
  const LINE = 'echo x > main.c'
  const old = continuedSession()
  for (let i = 1; i < 100; i++) old.type(LINE)
  const pairs = Array.from({ length: 15 }, () =>
    [continuedSession(), old].map((session) => time(() => session.type(LINE))),
  )
  const [first, late] = [0, 1].map((i) => median(pairs.map((pair) => pair[i])))
  row('First command', `${first.toFixed(1)} ms`)
  limitedRatio('From the 100th command on, against the first', late / first, 2)
}

/** One compilation per processor. Memory includes the trace and the resting simulation. */
function build(pool) {
  const prefixes = [...'abcdefghij'].slice(0, pool / 8).join(' ')
  const makefile = [
    `all: $(foreach p,${prefixes},$(addprefix $p,1.o 2.o 3.o 4.o 5.o 6.o 7.o 8.o))`,
    '.PHONY: all',
    '%.o: parse.c ; cc -c -o $@ $<',
  ]
  const lines = [...makefile.map((line) => `echo '${line}' >> big`), `make -f big -j${pool / 2}`]
  const inputs = {
    ...defaultInputs(wholeSystem),
    parameters: { pool, tour: 'off' },
    interventions: lines.map((line) => typed(1, line)),
  }
  const kept = []
  const keep = (value) => kept.push(value)
  const before = usedBytes()
  const ms = time(() =>
    keep(
      runScenario(wholeSystem, inputs, { level: 'everything' }, { chunk: keep, resumable: keep }),
    ),
  )
  const bytes = usedBytes() - before
  const { events, metrics } = kept.at(-1)
  if (metrics.commandsFailed > 0) throw new Error(`The build on ${pool} processors failed.`)
  return { time: ms / events, memory: bytes / events }
}

export default function shell() {
  hundredthCommand()
  const pairs = Array.from({ length: 3 }, () => [build(80), build(8)])
  for (const key of ['time', 'memory'])
    limitedRatio(
      `Ten times the pool and work: ${key} per event`,
      median(pairs.map(([large, small]) => large[key] / small[key])),
      1.5,
    )
}
