// @slow
import { expect, test } from 'vitest'
import { libraryDocument } from '../../../../scenario/registry/catalogue.ts'
import {
  decides,
  readExperiment,
  statedReason,
  stays,
  testReasons,
} from '../../../../testing/experiments/experiment-text.ts'

testReasons('andrew-or-nfs', [
  [['20s:isolate:R'], {}, /R reads the stale v1/, /S cannot warn R.*it still holds a callback/s],
  [
    ['20s:isolate:R'],
    { design: 'nfs' },
    /R cannot read/,
    /needs the server for this file operation/,
    statedReason(/an NFS client asks the server at every open/),
  ],
  [['20s:isolate:E'], {}, /E cannot write/, /needs the server to confirm a write/],
  [
    ['23s:crash:E'],
    { happens: 'partition' },
    /S stores v2, but E is not told/,
    /never learns the outcome/,
  ],
  [
    ['23s:isolate:E'],
    { happens: 'partition' },
    /S stores v2, but E is not told/,
    /E reports an error/,
  ],
  [
    ['12.05s:reboot:S'],
    { design: 'nfs' },
    stays(/E writes v1/),
    decides('S', 'loses only its cache'),
  ],
  [
    ['90s:crash:S'],
    {},
    /W1 cannot finish the benchmark/,
    /needs the server for this file operation/,
  ],
])

test('a stored reply is not passed off as the behaviour of NFS', async () => {
  const lose = (design) =>
    readExperiment(libraryDocument('andrew-or-nfs'), ['10s:lose:R.reader/send2/REPLY.1'], {
      parameters: { design },
    })
  expect((await lose('nfs')).text).toMatch(/real NFS server would execute it again/)
  expect((await lose('afs-2')).text).not.toMatch(/NFS/)
})
