import {
  decision,
  handling,
  reworded,
  rule,
  sending,
  struck,
} from '../../../../scenario/document/authoring/rule-parts.ts'
import { call, fault, is } from '../../../../scenario/document/authoring/shorthand.ts'
import type { ProtocolRules, Rule } from '../../../../scenario/document/schema/rule-schema.ts'
import { handled } from '../instants.ts'
import { END, ROUND, SLOW_MARKER, SMALL } from './shared.ts'

const NO_MARKERS = is('markers', 'none')
const NUMBERED = is('numbered', 'on')
const CUT = {
  historyFrom: { ms: 0 },
  from: { ...handled('B*', 'pay'), after: handling('on_snapshot') },
  at: END,
  figures: ['cut'],
}
const COUNTED_TWICE = {
  title: 'The snapshot holds $310, not $300',
  ...CUT,
}
const ADDS_UP = { title: 'The snapshot holds $300', ...CUT }

const WHO_STARTS = 'B1 starts the snapshot soon after it starts or restarts'
const ONLY_ONCE = ', unless it has already recorded its balance'
const FORGETS = 'returns to its opening balance and forgets the snapshot, so the total may be wrong'

const bank: Rule[] = [
  rule(
    'transfer',
    'Go on sending and receiving money, and update your balance each time. Each other bank has a channel to you, whose messages you receive in the order of sending.',
    {
      evidence: [sending('transfer'), handling('on_transfer')],
      sends: ['$*'],
      changes: [struck(is('channels', 'unordered'), 'the order of sending', 'any order')],
      need: {
        ...SLOW_MARKER,
        overrides: SMALL,
        without: { channels: 'unordered' },
        scene:
          'B1 records its balance, sends a marker that is slow to reach B2, and then sends $10 to B2.',
        harm: {
          ...COUNTED_TWICE,
          text: 'B1 records its balance, and then sends $10, which overtakes its slow marker. B2 receives the money before it records, so both recorded balances contain it.',
        },
        otherwise: {
          ...ADDS_UP,
          text: 'B1’s $10 stays behind its slow marker. B2 records before the money arrives, so only B1’s recorded balance contains it.',
        },
      },
    },
  ),
  rule('start', `${WHO_STARTS}${ONLY_ONCE}.`, {
    part: 'simulation',
    evidence: [handling('on_snapshot'), handling('“snapshot”')],
    changes: [
      reworded(is('byHand', 'on'), WHO_STARTS, 'A bank starts a snapshot when the user asks'),
      reworded(NUMBERED, ONLY_ONCE),
      struck(NO_MARKERS, 'B1', 'Each bank'),
      reworded(is('initiators', '2'), 'B1', 'Each of B1 and B2'),
      reworded(is('initiators', '3'), 'B1', 'Each bank'),
    ],
  }),
  rule(
    'record',
    'Any bank may start the snapshot. Record your balance only once: when you start it, or else on your first **MARKER**.',
    {
      evidence: [decision('records its balance of *')],
      changes: [
        reworded(NUMBERED, 'once', 'once for each snapshot'),
        struck(
          NO_MARKERS,
          'when you start it, or else on your first **MARKER**',
          'at a time of your own choice',
        ),
      ],
    },
  ),
  rule(
    'send-markers',
    'Then send a **MARKER** to every other bank, before you send any more money.',
    {
      evidence: [sending('marker')],
      sends: ['MARKER*'],
      changes: [
        struck.whole(NO_MARKERS),
        struck(is('markers', 'late'), 'before you send any more money', '3 ms later'),
        struck(is('markers', 'not-relayed'), 'Then', 'Only if you are B1,'),
      ],
      need: {
        seed: SLOW_MARKER.seed,
        overrides: SMALL,
        without: { markers: 'late' },
        scene: 'B1 sends $10 to B2 just after it has recorded its balance.',
        harm: {
          ...COUNTED_TWICE,
          text: 'B1 records its balance, and sends $10 to B2 ahead of its marker. B2 receives the money before it records, so both recorded balances contain it.',
        },
        otherwise: {
          ...ADDS_UP,
          text: 'B1’s marker leaves ahead of its $10. B2 records before the money arrives, so only B1’s recorded balance contains it.',
        },
      },
    },
  ),
  rule(
    'record-channel',
    'Once you have recorded your balance, also record the money that arrives on each channel, until a **MARKER** closes that channel.',
    {
      evidence: [decision('records * in transit')],
      changes: [struck.whole(NO_MARKERS), struck.whole(is('recording', 'off'))],
      need: {
        ...ROUND,
        without: { recording: 'off' },
        scene:
          'After B1 has recorded its balance, it gets $30 from B3, which has seen no marker yet.',
        harm: {
          title: 'The snapshot holds $270, not $300',
          text: 'B3 sends $30 before it records its balance, and B1 receives the money after it has recorded its own. Neither recorded balance contains it.',
          ...CUT,
        },
        otherwise: {
          ...ADDS_UP,
          text: 'B3’s $30 reaches B1 after B1 has recorded its balance, while that channel is still open. B1 records it as the state of the channel.',
        },
      },
    },
  ),
  rule(
    'close',
    'On any **MARKER**, even the first, close its channel: accept later money, but do not record it. Your part is complete when all your incoming channels are closed.',
    {
      evidence: [handling('on_marker')],
      changes: [
        struck.whole(NO_MARKERS),
        reworded(NUMBERED, 'any **MARKER**', 'a **MARKER** with your current number'),
      ],
    },
  ),
  rule('restart', `A bank that restarts ${FORGETS}.`, {
    part: 'simulation',
    evidence: [{ kind: 'reboot' }],
    changes: [
      reworded(
        is('saved', 'on'),
        FORGETS,
        'still has its balance and its part of the snapshot, which are on disk',
      ),
    ],
    example: { ...ROUND, interventions: [fault(9, 'reboot', 'B2')] },
  }),
  rule(
    'number',
    'Your markers carry your snapshot number, which starts at 0. Add 1 to start a snapshot. Ignore a **MARKER** with a lower number. On a higher one, first adopt it. With each new number, discard your records of older snapshots, and reopen your channels.',
    {
      when: [NUMBERED],
      evidence: [decision('ignores a marker of snapshot *')],
      example: {
        ...ROUND,
        overrides: { ...SMALL, numbered: 'on' },
        interventions: [call(6, 'B1', 'snapshot')],
      },
    },
  ),
]

export const rules: ProtocolRules = {
  roles: [{ name: 'Every bank', machines: ['B*'], rules: bank }],
  details: [
    {
      text: 'A newer snapshot replaces an older one, so only the latest is sure to be completed.',
      when: [NUMBERED],
    },
  ],
  tones: { MARKER: 'timer' },
}
