import { type LibraryEntry, mutant } from '../../../../scenario/document/library-entry.ts'
import { parallelMake } from './document.ts'

export const entry: LibraryEntry = {
  position: 41,
  lecture: { id: 'parallelism', position: 2 },
  document: parallelMake,
  terms: [
    'parallel make',
    'Amdahl’s law',
    'speedup',
    'critical path',
    'dependency graph',
    'DAG',
    'task graph',
    'task parallelism',
    'parallel build',
    'distributed compilation',
    'build system',
    'makefile',
    'make -j',
    'list scheduling',
    'makespan',
    'straggler',
    'serial fraction',
    'scalability',
    'parallel efficiency',
    'work and span',
    'Lua',
  ],
  moment: {
    step: 'biggest-last',
    says: 'Three processors are idle while the link waits for one long job.',
  },
  code: ['make/model/make-master.ts', 'make/model/builder.ts', 'make/model/order.ts'],
  claims: [
    {
      section: 'parallelism',
      position: 2,
      text: 'If all files are compiled at once, the biggest one decides how long it takes.',
      step: 'ask-more',
      disagreement:
        'The biggest file gives only a lower bound. With a processor for every job, the build takes over a third longer than its critical path, because the jobs also wait for the file server.',
      basis: 'We invented the jobs’ times.',
    },
    {
      section: 'parallelism',
      position: 3,
      text: 'A parallel make finds independent jobs in the graph of the makefile’s dependencies.',
      step: 'graph',
    },
  ],
  mutants: [
    mutant('failure detector', 'make-finishes', {
      parameters: { files: 4 },
      args: { 'make-watcher': { everyMs: 1_000_000 } },
      faults: ['3s:crash:P2'],
      untilMs: 400_000,
    }),
    mutant.withoutFaults('removal of assigned jobs from the ready list', 'made-once', {
      parameters: { files: 4 },
      args: { 'make-master': { leaves: 'when-done' } },
      untilMs: 4000,
    }),
    mutant.withoutFaults('running the recipe', 'speedup-bounded', {
      parameters: { files: 4 },
      args: { builder: { existing: 'taken' } },
    }),
    mutant.withoutFaults('complete dependencies', 'same-output', {
      parameters: { files: 4, graph: 'missing' },
    }),
    mutant('dependency in the makefile', 'prerequisites-first', {
      parameters: { graph: 'missing' },
    }),
    mutant('dependency on the edited file', 'nothing-older', {
      parameters: { graph: 'missing', processors: 1, touched: 'one' },
    }),
    mutant('reply on completion', 'virtual-processors', {
      parameters: { placement: 'run-server', answers: 'when-begun' },
    }),
  ],
}
