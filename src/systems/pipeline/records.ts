/** Record kinds of systems/pipeline. */
import { ENTITY, type KindTable } from '../../trace/kind-table.ts'

export const records = {
  // a pipeline
  recordTaken: [424, 'point', 'packet'], // entity process, a stage; a record; b hash of its contents
  recordPassed: [425, 'point', 'message'], // entity process, a stage; a record that it is done with; b hash of its contents
  pipeLevel: [426, 'point', 'packet'], // entity process, a pipe; a records in it; b capacity
  streamEnded: [427, 'point', 'transaction'], // entity process, a stage; a records that it had; b its position, from 1
  pipeBroken: [428, 'point', 'transaction'], // entity process, a stage that stops; a records that it had passed on; b 0 its reader has terminated, 1 timeout
  streamCut: [511, 'point', 'transaction'], // entity process, a stage whose writer stopped before the end; a records that it had; b its position, from 1
  writerSilent: [545, 'point', 'transaction', ENTITY], // entity process, a pipe's watcher; a process, the writer that it suspects; b 0 there is no such process, 1 timeout
  readerMissing: [547, 'point', 'transaction', ENTITY], // entity process, a pipe's watcher; a process, the reader that has ended
  stageKnown: [429, 'point', 'signal'], // entity process, a stage; a its time for a record, us; b its position, from 1
} as const satisfies KindTable
