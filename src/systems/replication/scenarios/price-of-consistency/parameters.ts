import {
  byHandParameter,
  choiceParameter,
  is,
  numberParameter,
} from '../../../../scenario/document/authoring/shorthand.ts'
import type { Parameter } from '../../../../scenario/document/document.ts'

const WITH_QUORUMS = [is('scheme', 'quorum')]

export const parameters: readonly Parameter[] = [
  choiceParameter('scheme', 'Replication protocol', {
    description:
      'Quorums read R and write W replicas. Available copies writes all that answer and reads one. Lazy replication writes one and propagates later.',
    values: { quorum: 'quorums', 'available-copies': 'available copies', lazy: 'lazy replication' },
  }),
  numberParameter('r', 'Read quorum R', [1, 3, 7], {
    description: 'Replicas that must answer a read. Only used with quorums.',
    usedWhen: WITH_QUORUMS,
  }),
  numberParameter('w', 'Write quorum W', [1, 3, 7], {
    description: 'Replicas that must store a write. Only used with quorums.',
    usedWhen: WITH_QUORUMS,
  }),
  choiceParameter('happens', 'Failure', {
    description: 'Replicas crash or restart, or a partition separates S4, S5 and B from the rest.',
    values: {
      nothing: 'none',
      'one-crashes': 'S1 crashes',
      'two-crash': 'S1 and S2 crash',
      'comes-back': 'S1 crashes and restarts',
      'comes-back-empty': 'S3 restarts with an empty disk',
      partition: 'a partition for two seconds',
    },
  }),
  choiceParameter('catchUp', 'Replica recovery', {
    description: 'Whether a restarted replica fetches missed writes before it serves reads.',
    values: { on: 'catches up first', off: 'serves at once' },
    fix: 'on',
  }),
  numberParameter('replicas', 'Replicas N', [1, 5, 7], {
    description: 'Servers, each with the whole file on its disk.',
  }),
  numberParameter('readPercent', 'Reads', [0, 80, 100], {
    description: 'Share of all operations. The others write the whole file.',
    unit: '%',
    step: 10,
  }),
  choiceParameter('writeBack', 'Read write-back', {
    description:
      'Whether a quorum read stores its result at W replicas before it returns. Without it, reads are not linearizable.',
    usedWhen: WITH_QUORUMS,
    values: { off: 'off', on: 'on' },
    default: 'off',
    fix: 'on',
  }),
  choiceParameter('fanOut', 'Replicas are called', {
    description:
      'In parallel, a whole quorum is called at once, and a replica that fails is replaced by the next.',
    values: { sequential: 'one after another', parallel: 'in parallel' },
  }),
  choiceParameter('writers', 'Writes are made by', {
    description:
      'With one writer, B sends its writes to A. Otherwise each client contacts the replicas itself, and A uses odd version numbers and B even ones. Only used with quorums.',
    usedWhen: WITH_QUORUMS,
    values: { one: 'one writer on A', each: 'each client itself' },
  }),
  choiceParameter('restart', 'Restart writers', {
    description:
      'Whether a client’s machine starts its writer again after a reboot. The writer keeps its last version numbers in stable storage, which takes no time here.',
    default: 'off',
  }),
  byHandParameter(),
]
