import { metricIs } from '../../../../scenario/document/authoring/shorthand.ts'
import { cite } from '../../../../scenario/document/bibliography/cite.ts'
import type { Notes } from '../../../../scenario/document/document.ts'

export const notes: Notes = {
  problem:
    'A large program consists of many source files, and compiling them one after another takes a long time. Most of these compilations do not depend on each other. The makefile already says which ones do, so a tool can spread the rest over many machines without any parallel programming. The question is how much faster that can make the build.',
  prerequisites:
    'A compiler turns a source file into an object file, such as big.o, and a linker joins the object files into a program. A makefile lists each file to be built, and its prerequisites: the files from which it is built.',
  readFirst: ['pipeline'],
  assumptions:
    'All workers are equally fast and share one file server, which holds every input and result. The makefile is trusted to list every dependency. Workers may crash, and M takes a long silence for a crash. M itself is not replicated or restarted, so the build depends on it.',
  history:
    'Stuart Feldman wrote make for UNIX, and described it in 1979. Mullender’s survey of 1988 cites Baalbergen’s parallel make of 1986 as one of the few cases in which parallelism comes easily. Sprite’s pmake, which Ousterhout and his colleagues described in 1988, sent compilations to idle workstations.',
  questions: [
    {
      question: 'Do twice as many workers halve the time?',
      answer:
        'No. Four workers take {metric:makespanSeconds@as-given}, and eight need well over half of that. The short jobs are done sooner, but the workers then wait for big.o, so they are idle for more than 40 % of the time.',
      step: 'biggest-last',
      suggestion: { label: 'Use eight workers', set: { processors: 8 } },
      facts: [metricIs('makespanSeconds', '>', 24), metricIs('processorsIdlePercent', '>', 40)],
    },
    {
      question: 'What if the makefile leaves out a dependency?',
      answer:
        'Then make may start a job before its input has been built. Here lexer.o is compiled while tables.h is still being made, so it uses the old contents, and nobody reports an error. A sequential build can hide such a mistake for years, if the jobs happen to be listed in a safe order.',
      step: 'graph',
      suggestion: { label: 'Omit a dependency', set: { graph: 'missing' } },
      facts: [{ occurs: { kind: 'violation', entity: 'prerequisites-first' } }],
    },
  ],
  readings: [
    cite('feldman1979', 'It introduces make and its graph of dependencies.'),
    cite('baalbergen1988', 'It describes the parallel make of the Amoeba project.'),
    cite('mokhov2018', 'It compares make with successors such as Bazel.'),
  ],
}
