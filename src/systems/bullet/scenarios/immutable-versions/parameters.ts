import {
  choiceParameter,
  numberParameter,
  type Parameter,
} from '../../../../scenario/document/authoring/shorthand.ts'

export const parameters: readonly Parameter[] = [
  choiceParameter('files', 'Update method', {
    description: 'It makes a new version beside the old one, or it overwrites the file.',
    values: { immutable: 'makes a new version', 'in-place': 'overwrites the file' },
    fix: 'immutable',
  }),
  choiceParameter('replyAfterDisk', 'Commit acknowledgement', {
    description:
      'When the version is on the disk; or at once, and the version is written to the disk within a minute.',
    values: { on: 'when it is on the disk', off: 'before it is on the disk' },
    fix: 'on',
  }),
  numberParameter('fileKB', 'File size', [1, 64, 256], {
    description: 'One request moves 29,768 bytes at most: longer files take several.',
    unit: 'KB',
  }),
  numberParameter('replicas', 'File servers', [1, 2, 3], {
    description:
      'All have the same versions under the same identifiers. The first also has the names.',
  }),
  numberParameter('saveAfterMs', 'Delay of the second save', [0, 300, 4000], {
    description:
      'Counted from when the first reader begins. A reader looks at each part for 700 ms before it asks for the next.',
    unit: 'ms',
  }),
  numberParameter('cutAtMs', 'Crash F1 at', [0, 0, 10_000], {
    description: '0 means never. F1 restarts half a second later.',
    unit: 'ms',
  }),
  choiceParameter('oldVersion', 'The old version', {
    description: 'Whether it keeps a name of its own when the file’s name goes to the new version.',
    values: { unnamed: 'has no name any more', named: 'keeps a name' },
  }),
  numberParameter('laterHours', 'Hours of garbage collection', [0, 0, 48], {
    description:
      'Every hour the versions that have a name are marked as used, and all others get an hour older.',
    unit: 'h',
  }),
  numberParameter('ttlHours', 'Time to live of an unnamed version', [1, 24, 24], {
    description:
      'The server deletes a version that has no name once it has gone unused for this long.',
    unit: 'h',
  }),
]
