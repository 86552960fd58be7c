import { expect, test } from 'vitest'
import { parseFault } from '../../../../many-runs/search/mutants.ts'
import { libraryDocument } from '../../../../scenario/registry/catalogue.ts'
import {
  statedReason,
  stays,
  testReasons,
} from '../../../../testing/experiments/experiment-text.ts'
import { explainedRun } from '../../../../testing/experiments/experiments.ts'

testReasons('chorus-ports', [
  [
    { addressing: 'port' },
    { addressing: 'broadcast' },
    /handled by S1(?!.*handled)/,
    /has answered its search for the port/,
  ],
  [
    ['38.002381ms:reboot:C'],
    { members: 2 },
    /^C’s send of m5 does not take place$/,
    /crash ends its program/,
  ],
  [
    ['38.002381ms:reboot:S2'],
    { members: 2 },
    /Message m2 is never handled/,
    /loses its port and queue/,
    /^(?!.*handles m4).*S2 takes m4 for a new request/s,
  ],
  [{ addressing: 'broadcast' }, { members: 2 }, /handled by S1 and S2/, /next in its port’s queue/],
  [
    ['45ms:crash:S1'],
    { addressing: 'associative', members: 2 },
    /never handled|fail/,
    /only in memory/,
  ],
  [{ serviceMs: 60 }, { members: 2 }, /Message m1 is handled by S1/, /one message at a time/],
  [
    ['30.5ms:crash:S3'],
    { addressing: 'associative', removeAtMs: 30 },
    stays(/Message m1 is handled by S1/),
    statedReason(/S1 stops answering for group G.*associative mode/s),
  ],
])

testReasons('chorus-ports', [
  [
    ['20ms:isolate:S2'],
    { addressing: 'broadcast' },
    /m3 is handled by S1 and S3/,
    /S3 has acknowledged m5/,
  ],
])

test.each([
  ['20ms', {}, ['loses its port and queue']],
  ['33ms', {}, ['loses its unfinished work']],
  ['46ms', {}, []],
  ['40ms', { addressing: 'broadcast', removeAtMs: 30 }, ['loses its unfinished work']],
])('a crash of S1 at %s with %j loses only what S1 still has', async (time, parameters, losses) => {
  const interventions = [parseFault(`${time}:crash:S1`)]
  const { model } = await explainedRun(libraryDocument('chorus-ports'), {
    parameters,
    interventions,
  })
  const acts = model.work().decisions.map(({ act }) => act)
  expect(acts.filter((act) => act.startsWith('loses'))).toEqual(losses)
})
