import { type LibraryEntry, mutant } from '../../../../scenario/document/library-entry.ts'
import { priceOfConsistency } from './document.ts'

export const entry: LibraryEntry = {
  position: 37,
  lecture: { id: 'replication', position: 1 },
  document: priceOfConsistency,
  terms: [
    'replication',
    'quorum',
    'voting',
    'network partition',
    'weighted voting',
    'quorum consensus',
    'majority',
    'read quorum',
    'write quorum',
    'R + W > N',
    'Gifford',
    'linearizability',
    'read repair',
    'ABD',
    'atomic register',
    'read-one write-all',
    'ROWA',
    'available copies',
    'lazy replication',
    'asynchronous replication',
    'replica consistency',
    'consistency model',
    'strong consistency',
    'availability',
    'split brain',
    'version number',
    'Dynamo',
    'fault tolerance',
  ],
  code: ['replication/model/copies/reader.ts', 'replication/model/copies/writer.ts'],
  moment: {
    step: 'they-meet',
    says: 'The read quorum overlaps the write quorum at S3, which has the newest version.',
  },
  claims: [
    {
      section: 'fault-tolerance',
      position: 1,
      text: 'Files need copies on several servers if they are to remain usable while some cannot be reached.',
      step: 'refused',
    },
    {
      section: 'fault-tolerance',
      position: 15,
      text: 'It is hard to keep copies consistent and also cheap to use.',
      step: 'overlap',
    },
  ],
  mutants: [
    mutant('read write-back', 'linearizable', {
      parameters: { writeBack: 'off' },
      faults: ['215ms:cut:cable=125', '1050ms:heal:cable'],
    }),
    mutant.withoutFaults('giving up on a silent replica', 'replica-operations-finish', {
      parameters: { happens: 'one-crashes' },
      kernel: { retriesMax: 10_000 },
      untilMs: 40_000,
    }),
    mutant.withoutFaults('failing without a quorum', 'minority-refuses', {
      parameters: { happens: 'partition' },
      args: { 'copy-client': { whenShort: 'goes-on' } },
    }),
    mutant('ignoring older versions', 'versions-monotone', {
      parameters: { scheme: 'lazy', readPercent: 50, catchUp: 'off' },
      args: { 'copy-server': { accepts: 'any' } },
      faults: ['250ms:crash:S1', '420ms:reboot:S1'],
    }),
    mutant('overlapping quorums', 'reads-latest', { parameters: { w: 2 } }),
    mutant('catching up', 'serves-only-when-current', {
      parameters: { scheme: 'available-copies', catchUp: 'off', happens: 'comes-back' },
    }),
  ],
}
