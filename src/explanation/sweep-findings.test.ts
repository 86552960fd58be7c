// @slow
// Experiments in which `npm run sweep:experiments` has found a fault. Each must pass the whole audit.
import { expect, test } from 'vitest'
import { libraryDocument } from '../scenario/registry/catalogue.ts'
import { decodeLink } from '../sharing/links/link.ts'
import { examine } from '../testing/experiment-sweep/examine.ts'
import { linkedPlan } from '../testing/experiment-sweep/plans.ts'
import { problemsOf } from '../testing/experiment-sweep/problems.ts'

test.each([
  [
    'a loss in a session has its number',
    '#s=1p.whole-system@2!do=635.625126ms:lose:W1.coordinator/send6/SEND.1!t=1543466624!step=write!experiment=3.ln2a2v',
  ],
  [
    'four numbers stay near one sign',
    '#s=1p.first-reply@4~lossPercent=0~members=3~serviceSpreadMs=20!do=0ns:lose:A.client/send1/SEND.1@S1!do=0ns:lose:A.client/send1/SEND.1@S2!do=0ns:lose:A.client/send1/SEND.1@S3!do=2.70983ms:isolate:A!seed=5!t=604641980!step=sent!experiment=3.ckij6j',
  ],
  [
    'a number stays near its event, although it is then out of order',
    '#s=1p.two-phase-commit@3~fanOut=parallel~noVotes=1!do=60.408735ms:lose:C.coordinator-call2/send1/SEND.1!do=60.854871ms:lose:C.coordinator-call1/send1/REPLY.1!t=180900691!step=aborted!experiment=4.83215c',
  ],
  [
    'a crash does not prolong a trip that has ended',
    '#s=1p.nested-transactions@2~end=abort~failure=none!do=600ms:crash:B!do=805.485773ms:reboot:B!t=805485773!step=end!experiment=2.uq503f',
  ],
  [
    'a long number fits on a server',
    '#s=1p.primary-backup@2~byHand=on!do=200ms:call:C1:write$20-842715947!do=201ms:call:C1:read!t=206483000!experiment=2.21uq34',
  ],
  [
    'the value “nothing” fits on an acceptor',
    '#s=1p.paxos@1~adopt=always!do=0ns:lose:P1/accept.1@A3!do=0ns:lose:P2/prepare.1@A1!do=0ns:lose:P2/accept.1@A1!seed=6!t=10229000!step=overlap!experiment=2.96tj45',
  ],
  [
    'a mark between close rows has its number',
    '#s=1p.whole-system@2!do=8.9s:crash:L1!do=8.9s:isolate:F1!t=9344063499!step=behind!experiment=2.fl912j',
  ],
  [
    'two numbers stay near one cross',
    '#s=1p.primary-backup@2~reads=local!do=25ms:isolate:S1,C2!do=93.441999ms:lose:S1/reply.2!do=93.441999ms:lose:S1/reply.2!seed=2283!t=113681000!step=local!experiment=3.qutd4h',
  ],
  [
    'the label of a message in flight keeps off another arrow',
    '#s=1p.primary-backup@2!do=25ms:isolate:S1,C2!do=67.664999ms:lose:S3/installed.1!do=68.265ms:reboot:C1!seed=2283!t=243838000!step=split!experiment=2.i6ee40',
  ],
])('%s', async (_, link) => {
  const { state } = decodeLink(link)
  const document = libraryDocument(state.inputs.scenario)
  expect(problemsOf(await examine(document, await linkedPlan(document, state)))).toEqual([])
})
