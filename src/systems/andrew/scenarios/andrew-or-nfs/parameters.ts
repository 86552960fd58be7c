import {
  byHandParameter,
  choiceParameter,
  is,
  numberParameter,
} from '../../../../scenario/document/authoring/shorthand.ts'
import type { Parameter } from '../../../../scenario/document/document.ts'

export const parameters: readonly Parameter[] = [
  choiceParameter('design', 'Design', {
    description:
      'The design decides whether clients cache whole files or blocks, and how they learn that a cached copy is out of date.',
    values: {
      'afs-2': 'AFS-2: whole files, callbacks',
      'afs-1': 'AFS-1: whole files, validate on open',
      nfs: 'NFS: blocks, attribute checks',
    },
    fix: 'afs-2',
  }),
  numberParameter('loadUnits', 'Workstations', [1, 1, 20], {
    description: 'This many workstations run the benchmark. The paper calls each a load unit.',
  }),
  numberParameter('files', 'Source files', [1, 7, 70], {
    description: 'The original benchmark has about 70.',
  }),
  choiceParameter('cache', 'Client caches', {
    description:
      'With warm caches, the clients already hold the source files when the benchmark starts.',
    values: { cold: 'cold', warm: 'warm' },
  }),
  choiceParameter('commonStart', 'Common start', {
    description:
      'The benchmark clients either start at the same moment or each start after a random delay.',
  }),
  choiceParameter('happens', 'Fault', {
    description:
      'A partition separates the reader R from the server, so that no callback break can reach it.',
    values: { nothing: 'none', partition: 'R is partitioned from 20 s to 35 s' },
  }),
  numberParameter('callbackSeconds', 'Callback lifetime', [5, 3600, 3600], {
    description:
      'An AFS-2 client trusts a callback for this long before it validates its copy again.',
    usedWhen: [is('design', 'afs-2')],
    unit: 's',
  }),
  numberParameter('serverSpeedup', 'Server speed', [1, 1, 4], {
    description:
      'The processor time that the file service spends on each call is divided by this factor.',
    unit: '×',
  }),
  choiceParameter('machine', 'Hardware', {
    description:
      'The hardware sets the processor speeds of the server and the benchmark workstations.',
    values: { sun3: 'Sun-3', rt: 'IBM RT, Sun-2 server', sun2: 'Sun-2' },
  }),
  numberParameter('otherReaders', 'Other readers', [0, 0, 4], {
    description:
      'These workstations also cache the shared file, so a store must break their callbacks too.',
  }),
  choiceParameter('fanOut', 'Callback breaks', {
    description:
      'Whether the server notifies the holders of callbacks one after another, or all at once.',
    usedWhen: [is('design', 'afs-2')],
    values: { sequential: 'one after another', parallel: 'in parallel' },
  }),
  byHandParameter(),
]
