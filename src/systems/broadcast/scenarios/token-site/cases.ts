import {
  begins,
  decides,
  erasureOf,
  every,
  isolationOf,
  lossOf,
  sends,
  some,
} from '../../../../scenario/document/authoring/case-parts.ts'
import { metricIs } from '../../../../scenario/document/authoring/shorthand.ts'
import type { WhatIf } from '../../../../scenario/document/schema/case-schema.ts'

const NONE_STUCK = { never: { kind: 'limit', entity: 'multicasts-delivered' } }
const ALL_DELIVERED = every('R*', { state: 'done', result: 'delivered in order*' })
const NONE_LOST = metricIs('messagesLost', '=', 0)
const NEW_RING = decides('* forms a new ring of 3 sites*')
const SAME_RING = metricIs('reformations', '=', 0)
const ASKS = decides('{receiver} asks for #*')
const TAKES = begins('takes the token')
const PASSES = sends('ACK *')
const LEFT_OUT = [
  { never: { kind: 'limit', entity: 'prefix-logs' } },
  NEW_RING,
  some('R*', { result: 'missed by {machine}' }),
  decides('{machine} leaves the group*'),
]
const REFORMED = { kind: 'installed', nth: -1 }
const REPAIRED = { kind: 'logged', entity: '{receiver}.*', after: { kind: 'gapSeen' } }

export const whatIf: WhatIf = {
  rounds: [{ run: 'clean', from: { kind: 'broadcast' }, to: { ms: 35 } }],
  cases: [
    {
      id: 'token-lost',
      situation: 'The token site, before its ACK',
      label: 'new token',
      effect: 'succeeds',
      title: 'A reformation replaces the lost token',
      text: 'The token is gone with {machine}, so no message gets an ACK. After repeated timeouts, a majority forms a new ring. This **reformation** makes a new token, and continues from the longest history. Here a restarted site cannot rejoin.',
      domains: [
        erasureOf('R1', { before: PASSES }),
        erasureOf(['R2', 'R3'], { after: TAKES, before: PASSES }),
      ],
      when: [NONE_STUCK, NONE_LOST, NEW_RING],
      until: REFORMED,
    },
    {
      id: 'ring-broken',
      situation: 'A site without the token',
      label: 'new ring',
      effect: 'succeeds',
      title: 'The token stops at {machine}',
      text: 'Nobody notices until an ACK passes the token to {machine}. Its predecessor resends that ACK in vain. In a **reformation**, a majority forms a new ring, and the survivors deliver the same messages. Here a restarted site cannot rejoin.',
      domains: [
        erasureOf(['R1', 'R2'], { after: PASSES }),
        erasureOf(['R2', 'R3', 'R4'], { before: TAKES }),
      ],
      when: [NONE_STUCK, NONE_LOST, NEW_RING, decides('* resends the token*')],
      until: REFORMED,
    },
    {
      id: 'token-cut-off',
      situation: 'The token site, before its ACK',
      label: 'left out',
      effect: 'harms',
      title: 'The majority makes a new token',
      text: '{machine} can still number a message, but cannot deliver it, because it never learns of a second copy. The other three are a **majority**, and form a ring with a new token. Alone, {machine} finally leaves the group.',
      domains: [
        isolationOf('R1', { before: PASSES }),
        isolationOf(['R2', 'R3'], { after: TAKES, before: PASSES }),
      ],
      when: [...LEFT_OUT],
      until: { kind: 'memberStopped' },
    },
    {
      id: 'site-cut-off',
      situation: 'A site without the token',
      label: 'left out',
      effect: 'harms',
      title: 'The majority forms a ring without {machine}',
      text: 'The token cannot pass {machine}, so a **reformation** begins. Only a majority may form a ring, which prevents two tokens with two orders. {machine} misses the later messages, and finally leaves the group.',
      domains: [
        isolationOf(['R1', 'R2'], { after: PASSES }),
        isolationOf(['R2', 'R3', 'R4'], { before: TAKES }),
      ],
      when: [...LEFT_OUT],
      until: { kind: 'memberStopped' },
    },
    {
      id: 'data-to-token-site',
      situation: 'The token site’s copy of DATA',
      label: 'numbered later',
      effect: 'succeeds',
      title: 'Another token site numbers the message',
      text: '{receiver} cannot acknowledge a message that it has not seen, so it numbers the next one and passes the token on. Its successor has the message, and numbers it. That ACK shows {receiver} the **gap**, which a NACK repairs.',
      domains: [lossOf('DATA B1', { to: ['R1'] }), lossOf('DATA C1', { to: ['R2'] })],
      when: [ALL_DELIVERED, SAME_RING, ASKS],
      until: REPAIRED,
    },
    {
      id: 'data-to-other',
      situation: 'Another site’s copy of DATA',
      label: 'gap repaired',
      effect: 'succeeds',
      title: 'The ACK shows {receiver} the gap',
      text: 'The token site’s ACK names a message that {receiver} does not have. {receiver} sends a **negative acknowledgement** (NACK), and gets the DATA again. Every site delivers in the same order.',
      domains: [lossOf('DATA B1', { to: ['R3', 'R4'] }), lossOf('DATA C1', { to: ['R1', 'R4'] })],
      when: [ALL_DELIVERED, SAME_RING, ASKS],
      until: REPAIRED,
    },
    {
      id: 'ack-to-successor',
      situation: 'The next token site’s copy of an ACK',
      label: 'sent again',
      effect: 'succeeds',
      title: '{sender} passes the token again',
      text: 'The lost copy of the ACK was to give {receiver} the **token**. {sender} stays responsible until it hears that {receiver} has taken over, so it times out and resends the ACK. No reformation is needed.',
      domains: [lossOf('ACK #1 *', { to: ['R2'] }), lossOf('ACK #2 *', { to: ['R3'] })],
      when: [ALL_DELIVERED, SAME_RING, decides('{sender} resends the token*')],
    },
    {
      id: 'ack-to-other',
      situation: 'Another site’s copy of an ACK',
      label: 'gap repaired',
      effect: 'succeeds',
      title: 'The next ACK shows {receiver} the gap',
      text: 'The token moves on as usual. The next ACK has a higher **sequence number** than {receiver} expects, so {receiver} sends a NACK for the missing one. Every site delivers in the same order.',
      domains: [lossOf('ACK #1 *', { to: ['R3', 'R4'] }), lossOf('ACK #2 *', { to: ['R1', 'R4'] })],
      when: [ALL_DELIVERED, SAME_RING, ASKS],
      until: REPAIRED,
    },
  ],
}
