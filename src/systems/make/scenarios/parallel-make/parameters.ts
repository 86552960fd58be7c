import {
  choiceParameter,
  is,
  numberParameter,
  type Parameter,
} from '../../../../scenario/document/authoring/shorthand.ts'
import { placements } from '../../../execution/scenarios/shared.ts'

export const VIRTUAL_MAX = 64

const WITH_RUN_SERVER = [is('placement', 'run-server')]

export const parameters: readonly Parameter[] = [
  numberParameter('processors', 'Processors', [1, 4, 64], { description: 'Workers in the pool.' }),
  choiceParameter('order', 'Scheduling order', {
    description: 'Which ready job is assigned first.',
    values: { 'as-given': 'in the makefile’s order', 'longest-first': 'critical path first' },
  }),
  choiceParameter('graph', 'The makefile', {
    description: 'Making lexer.o needs tables.h. The makefile says so, or leaves it out.',
    values: { complete: 'lists all dependencies', missing: 'leaves one out' },
    fix: 'complete',
  }),
  choiceParameter('program', 'Project', {
    description:
      'An invented example, or the dependencies of Lua’s 2001 makefile. All job times are invented.',
    values: { lesson: 'our example', lua: 'Lua, 26 sources' },
  }),
  choiceParameter('touched', 'Edited after the make', {
    description: 'One file is edited, and make rebuilds the targets that are out of date.',
    values: {
      nothing: 'nothing',
      one: 'a file that one job reads',
      some: 'a header that some jobs of Lua read',
      most: 'the header that most jobs read',
    },
  }),
  numberParameter('files', 'Source files', [4, 20, 64], { description: 'In our own example.' }),
  numberParameter('biggestFactor', 'The biggest file', [1, 4, 10], {
    description: 'Its compile time relative to the other files.',
    unit: '×',
  }),
  numberParameter('cpuMsPerCompile', 'CPU time per compile', [200, 3000, 10_000], {
    description: 'Processor time for one source file.',
    unit: 'ms',
    step: 100,
  }),
  numberParameter('ioMsPerCompile', 'I/O time per compile', [60, 300, 1980], {
    description:
      'Time for a compile to read its source and a header and to write the object file, while nobody else uses the file server.',
    unit: 'ms',
    step: 60,
  }),
  numberParameter('diskMs', 'Disk access time', [1, 16, 40], {
    description: 'Time of one disk access.',
    unit: 'ms',
  }),
  numberParameter('cacheKB', 'File server cache', [0, 0, 4096], {
    description:
      'Memory in which F keeps what it has read, such as a header that every compile needs.',
    unit: 'KB',
    step: 64,
  }),
  choiceParameter('placement', 'Job placement', {
    description:
      'Idle workers request jobs, or make runs virtual processors that each ask the run server for a host.',
    values: { asks: 'self-scheduling workers', 'run-server': 'run server' },
  }),
  numberParameter('virtualProcessors', 'Virtual processors', [1, 4, 64], {
    description: 'Concurrent jobs, as with make -j. Used only with the run server.',
    usedWhen: WITH_RUN_SERVER,
  }),
  numberParameter('pollSeconds', 'Polling interval', [1, 5, 30], {
    description: 'How often the run server polls each host’s load.',
    usedWhen: WITH_RUN_SERVER,
    unit: 's',
  }),
  { ...placements, usedWhen: WITH_RUN_SERVER },
  choiceParameter('answers', 'A chosen host replies', {
    description: 'Replying at the start is a bug: make then treats an unfinished target as built.',
    values: { 'when-done': 'when the job is done', 'when-begun': 'when it begins' },
    fix: 'when-done',
  }),
]
