import {
  above,
  byHandParameter,
  choiceParameter,
  isNot,
  numberParameter,
} from '../../../../scenario/document/authoring/shorthand.ts'
import type { Parameter } from '../../../../scenario/document/document.ts'

export const parameters: readonly Parameter[] = [
  choiceParameter('ordering', 'Ordering', {
    description:
      'PB sends a message to the sequencer, which multicasts it. With BB the sender multicasts it and the sequencer adds the number. The size threshold, 1,400 bytes, is our choice.',
    values: {
      off: 'none',
      pb: 'by a sequencer, PB',
      bb: 'by a sequencer, BB',
      auto: 'PB or BB by size, as in Amoeba',
    },
    fix: 'auto',
  }),
  choiceParameter('happens', 'Failure', {
    description: 'R1 can deliver its own message and crash before the others learn of it.',
    values: { nothing: 'frame loss only', 'sequencer-crashes': 'the sequencer crashes' },
  }),
  numberParameter('resilience', 'Resilience r', [0, 0, 3], {
    description:
      'How many members besides the sequencer must hold a message before anybody delivers it.',
    usedWhen: [isNot('ordering', 'off')],
  }),
  choiceParameter('acks', 'Acceptance', {
    description:
      'Whether the sequencer waits for r acknowledgements. Not waiting is a faulty variant.',
    usedWhen: [isNot('ordering', 'off'), above('resilience', 0)],
    values: { awaited: 'waits for r acknowledgements', 'not-awaited': 'does not wait' },
    fix: 'awaited',
  }),
  numberParameter('lossPercent', 'Frame loss', [0, 5, 20], {
    description: 'Probability that a receiver misses a frame.',
    unit: '%',
  }),
  numberParameter('senders', 'Senders', [1, 2, 2], {
    description: 'R2 alone, or R2 and R3, both at the same moment.',
  }),
  numberParameter('letters', 'Messages per sender', [1, 3, 50], {
    description: 'One every 40 ms.',
  }),
  numberParameter('messageBytes', 'Message size', [64, 64, 30_000], {
    description: 'A long message takes several frames, and is lost if any of them is.',
    unit: 'bytes',
    step: 4,
  }),
  numberParameter('replicas', 'Replicas', [3, 5, 9], { description: 'Members of the group.' }),
  choiceParameter('timers', 'Timeouts', {
    description:
      'Amoeba first retransmits after 1 s and repeats an election invitation after 2 s. The default shortens both for teaching.',
    usedWhen: [isNot('ordering', 'off')],
    values: { scaled: 'scaled: 50 ms and 200 ms', amoeba: 'Amoeba: 1 s and 2 s' },
  }),
  choiceParameter('rejoins', 'Restarted members rejoin', {
    description:
      'Whether, by hand, a restarted member joins the group again, and fetches all earlier messages from the history buffer.',
    default: 'off',
  }),
  byHandParameter(),
]
