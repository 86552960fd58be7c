import {
  anyFaultOf,
  decides,
  erasureOf,
  every,
  isolationOf,
  lossOf,
  neverDecides,
  receives,
  restartOf,
  SAME_FATES,
  sends,
  silenceOf,
  some,
} from '../../../../scenario/document/authoring/case-parts.ts'
import { lostReply, lostRequest } from '../../../../scenario/document/authoring/shared-cases.ts'
import { is } from '../../../../scenario/document/authoring/shorthand.ts'
import type { WhatIf, WrittenCase } from '../../../../scenario/document/schema/case-schema.ts'

const FAILED = { kind: 'nameOpened', where: { outcome: 'failed' } }
const MOVED = { kind: 'nameHeld', entity: 'F2.manager', where: { entry: 0, isManager: true } }
const OPENED = { kind: 'nameOpened', where: { outcome: 'opened' } }
const OPENED_AFTER_MOVE = { ...OPENED, entity: 'C1*', after: MOVED }
const BY_MULTICAST = is('scheme', 'multicast')
const OPENS_FAIL = some('C1: *', { state: 'failed', result: 'fails' })
const OPENS_SUCCEED = every('C1: *', { state: 'done' })
const NAMES_LOST = some('O: *', { result: 'names lost' })
const F1_OWNS = { before: receives('RELEASE') }
const F2_OWNS = { after: receives('TAKE') }
const NAME_SERVER_NEEDED = [is('scheme', 'central'), OPENS_FAIL, { occurs: MOVED }]

const NAME_SERVER_DOWN: WrittenCase = {
  id: 'name-server-down',
  situation: 'N, once C1 has cached n0',
  label: 'fails after a move',
  effect: 'fails',
  title: 'C1’s hint works only until n0 moves',
  text: 'C1 opens n0 from its cache. After the move its hint is stale, and N’s server process is gone. The file is intact but cannot be found: N is a **single point of failure**.',
  domains: [erasureOf('N')],
  when: [...NAME_SERVER_NEEDED, { occurs: { kind: 'violation', entity: 'found-while-up' } }],
  until: FAILED,
}

export const whatIf: WhatIf = {
  rounds: [
    { to: { ms: 400 } },
    { run: 'multicast', to: { ms: 1130 } },
    { run: 'server', from: { ms: 110 }, to: { ms: 400 } },
  ],
  cases: [
    {
      id: 'client-crashes',
      situation: 'C1, at any time',
      label: 'only C1 stops',
      effect: 'fails',
      title: 'C1 stops, and no server has anything to repair',
      text: 'C1 opens no more files. No server records who has cached a binding, because a **hint** is checked on use. So C1’s name cache can vanish without anybody being told.',
      domains: [erasureOf('C1')],
      when: [neverDecides('C1 opens *')],
    },
    {
      id: 'client-cut-off',
      situation: 'C1, at any time',
      label: 'opens fail',
      effect: 'fails',
      title: 'C1 can open nothing more',
      text: 'No server’s answer reaches C1, so every further open fails. A name cache cannot help: it holds only a **hint** of where the file is, and the OPEN must still reach that server.',
      domains: [isolationOf('C1')],
      when: [OPENS_FAIL],
      until: { ...FAILED, entity: 'C1*' },
    },
    {
      id: 'owner-silent',
      situation: 'F1 or F2, while it has n0',
      label: 'opens fail',
      effect: 'fails',
      title: 'n0 cannot be opened without its owner',
      text: 'Only {machine} has n0, and it does not answer, so C1’s further opens fail. A lookup can find a file that has moved, but it cannot replace the owner. That would take a replica.',
      domains: [silenceOf('F1', F1_OWNS), silenceOf('F2', F2_OWNS)],
      when: [OPENS_FAIL],
      until: { ...FAILED, entity: 'C1*' },
    },
    {
      id: 'owner-restarts',
      situation: 'F1 or F2, while it has n0',
      label: 'opens fail',
      effect: 'fails',
      title: 'Nobody answers for n0 after the restart',
      text: 'The restart ends {machine}’s file server process, and this model does not start it again. No other server has n0, so C1’s further opens fail.',
      domains: [restartOf('F1', F1_OWNS), restartOf('F2', F2_OWNS)],
      when: [OPENS_FAIL],
      until: { ...FAILED, entity: 'C1*' },
    },
    {
      id: 'future-owner',
      situation: 'F2 or F3, before n0 moves there',
      label: 'lost in the move',
      effect: 'harms',
      title: 'n0 is lost when O moves it to {machine}',
      text: 'C1 does not need {machine} while another server has n0. But then O makes that server RELEASE its names, and {machine} does not TAKE them. This model’s move is not atomic, so n0 has no owner.',
      domains: [anyFaultOf(['F2', 'F3'], { before: receives('TAKE') })],
      when: [NAMES_LOST, OPENS_FAIL],
      until: { ...FAILED, entity: 'C1*' },
    },
    {
      id: 'move-interrupted',
      situation: 'F1 or O, in the middle of the move',
      label: 'lost in the move',
      effect: 'harms',
      title: 'n0 is left without an owner',
      text: 'F1 gives up its names, but F2 never gets them. This model’s move is not atomic, and nothing undoes it. Only an owner answers a LOOKUP, so C1’s further opens fail.',
      domains: [
        anyFaultOf('F1', { after: receives('RELEASE'), before: sends('NAMES') }),
        anyFaultOf('O', { after: sends('RELEASE'), before: sends('TAKE') }),
      ],
      when: [NAMES_LOST, OPENS_FAIL],
      until: FAILED,
    },
    {
      id: 'former-owner',
      situation: 'F1, after it sends NAMES',
      label: 'opens succeed',
      effect: 'succeeds',
      title: 'C1 finds n0 without its former owner',
      text: 'C1 needs no forwarding address from F1. Whether F1 refuses the OPEN or stays silent, C1 drops its **hint** and multicasts LOOKUP, which the new owner answers.',
      domains: [anyFaultOf('F1', { after: sends('NAMES') })],
      when: [OPENS_SUCCEED],
      until: OPENED_AFTER_MOVE,
    },
    {
      id: 'never-moves',
      situation: 'O, before RELEASE',
      label: 'opens succeed',
      effect: 'succeeds',
      title: 'n0 stays on F1',
      text: 'O only moves names, and takes no part in a lookup. Nothing moves, so C1’s **hint** stays correct, and every open succeeds at F1.',
      domains: [anyFaultOf('O', { before: sends('RELEASE') })],
      when: [OPENS_SUCCEED, { never: MOVED }],
    },
    {
      id: 'move-complete',
      situation: 'O, after it sends TAKE',
      label: 'opens succeed',
      effect: 'succeeds',
      title: 'C1 finds n0 at F2 without O',
      text: 'TAKE still reaches F2, which becomes the owner. Nobody has to tell the clients: the owner itself answers a multicast LOOKUP.',
      domains: [anyFaultOf('O', { after: sends('TAKE') })],
      when: [OPENS_SUCCEED],
      until: OPENED_AFTER_MOVE,
    },
    NAME_SERVER_DOWN,
    {
      ...NAME_SERVER_DOWN,
      id: 'name-server-cut-off',
      text: 'C1 opens n0 from its cache. After the move its hint is stale, and N is unreachable. The file is intact but cannot be found: N is a **single point of failure**.',
      domains: [isolationOf('N')],
      when: NAME_SERVER_NEEDED,
    },
    {
      id: 'name-server-not-needed',
      situation: 'N, if lookups are multicast',
      label: 'not needed',
      effect: 'succeeds',
      title: 'No lookup needs N',
      text: 'Clients multicast LOOKUP to the file servers, and each owner answers for its own names. A name can be resolved whenever its owner can be reached, so there is no **single point of failure**.',
      domains: [anyFaultOf('N')],
      when: [BY_MULTICAST, SAME_FATES],
      until: OPENED,
    },
    {
      id: 'lookup-repeated',
      situation: 'LOOKUP at the owner, or its FOUND',
      label: 'asked again',
      effect: 'succeeds',
      title: 'C1 multicasts LOOKUP again',
      text: 'Only the owner answers, so one loss leaves C1 with silence, as if the name did not exist. C1 resends LOOKUP after a timeout, and then the owner’s FOUND arrives.',
      domains: [lossOf(['LOOKUP*', 'FOUND'])],
      when: [BY_MULTICAST, SAME_FATES, decides('C1 resends LOOKUP*')],
    },
    {
      id: 'lookup-not-needed',
      situation: 'LOOKUP at a server without n0',
      label: 'no change',
      effect: 'succeeds',
      title: 'The owner still answers',
      text: '{receiver} does not have n0, so it would have stayed silent anyway. The multicast needs to reach only the owner.',
      domains: [lossOf('LOOKUP*')],
      when: [BY_MULTICAST, SAME_FATES, neverDecides('C1 resends LOOKUP*')],
    },
    { ...lostRequest(lossOf(['OPEN*', 'RELEASE', 'TAKE'])), situation: 'OPEN, RELEASE or TAKE' },
    { ...lostReply(lossOf(['OK', 'NOT HERE', 'NAMES'])), situation: 'OK, NOT HERE or NAMES' },
  ],
}
