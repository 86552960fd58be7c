/** Record kinds of systems/pipeline. */
import { entity, hash, number, oneOf, point } from '../../simulation/trace/declaration.ts'

export const records = {
  // A pipeline
  recordTaken: point(424, 'packet', 'process, a stage', {
    item: number("the record's number"),
    digest: hash(),
  }),
  recordPassed: point(425, 'message', 'process, a stage', {
    item: number('the number of the record that it has finished'),
    digest: hash(),
  }),
  pipeLevel: point(426, 'packet', 'process, a pipe', {
    items: number('records in the pipe'),
    capacity: number(),
  }),
  streamEnded: point(427, 'transaction', 'process, a stage', {
    items: number('records received'),
    position: number('of the stage, counted from 1'),
  }),
  pipeBroken: point(428, 'transaction', 'process, a stage that stops', {
    items: number('records passed on'),
    reason: oneOf(['terminated', 'timeout'], 'its reader has terminated, or does not answer'),
  }),
  streamCut: point(511, 'transaction', 'process, a stage whose writer stopped before the end', {
    items: number('records received'),
    position: number('of the stage, counted from 1'),
  }),
  writerSilent: point(545, 'transaction', "process, a pipe's watcher", {
    writer: entity('the suspect'),
    reason: oneOf(['terminated', 'timeout'], 'there is no such process, or it does not answer'),
  }),
  readerMissing: point(547, 'transaction', "process, a pipe's watcher", {
    reader: entity('that has ended'),
  }),
  stageKnown: point(429, 'signal', 'process, a stage', {
    durationUs: number('per record'),
    position: number('of the stage, counted from 1'),
  }),
}
