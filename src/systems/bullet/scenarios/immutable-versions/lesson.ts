import {
  answer,
  atLeast,
  is,
  type Lesson,
  metricIs,
  outcome,
  step,
} from '../../../../document/shorthand.ts'

const IMMUTABLE = is('files', 'immutable')
const IN_PLACE = is('files', 'in-place')
const SEVERAL = atLeast('replicas', 2)
const CALM = is('cutAtMs', 0)
const CRASH = atLeast('cutAtMs', 1)

export const lesson: Lesson = {
  story: [
    step('problem', 'Copies of a changing file go stale', {
      at: { ms: 0 },
      text: 'W writes a file that three readers cache. If it can be overwritten, every copy must be kept consistent.\n\nAmoeba’s **Bullet server** avoids the problem with **immutable files**: once committed, a file never changes.',
      highlight: ['W', 'F*: Files', 'R*: Cache'],
    }),
    step('committed', 'Create, write, commit', {
      at: { kind: 'saveEnded' },
      when: [CALM],
      text: 'W creates a file on F1, writes its contents and **commits** it as version v1. LINK then makes the file’s name refer to v1.',
      highlight: ['CREATE', 'COMMIT v1', 'LINK v1', 'F1: Name'],
    }),
    step('copied', 'Replication is just copying', {
      at: { kind: 'versionCommitted', entity: 'F2.files' },
      when: [SEVERAL, CALM],
      text: 'F1 copies v1 to F2 in the background. Both hold the same bytes under the same identifier, so a reader may use either server.',
      highlight: ['COPY v1', 'F2: Files'],
    }),
    step('reading', 'A reader looks up the name once', {
      at: { ms: 4100 },
      when: [CALM],
      text: 'R1’s LOOKUP returns v1. R1 then READs that version in parts of up to 29 KB, pausing between them.',
      highlight: ['R1: LOOKUP', 'R1: READ v1'],
    }),
    step('name', 'An update creates a new version', {
      at: { kind: 'saveEnded', where: { save: 2 } },
      when: [IMMUTABLE, CALM],
      text: 'W saves again. F1 stores v2 **beside** v1, and LINK switches the name to v2. Nothing in v1 is touched.',
      highlight: ['LINK v2', 'F1: Files', 'F1: Name'],
    }),
    step('overwritten', 'An update overwrites the file', {
      at: { kind: 'saveEnded', where: { save: 2 } },
      when: [IN_PLACE, CALM],
      text: 'W writes new bytes into v1 on every server. The same identifier now refers to different contents.',
      highlight: ['W: WRITE v1'],
    }),
    step('crash', 'F1 crashes', {
      at: { kind: 'crash', entity: 'F1' },
      when: [CRASH],
      text: 'Files that were only in RAM are lost. F1 writes a file’s inode last, so a partly written file never appears.',
      highlight: ['F1'],
    }),
    step('one-colour', 'A reader always gets one version', {
      at: { kind: 'versionRead', entity: 'R1.reader' },
      when: [IMMUTABLE],
      text: 'R1 asks for every part by its version, not by the file’s name. All parts therefore come from the same save, even if the name has moved on.\n\nNo lock was needed, and nobody had to notify R1.',
      highlight: ['R1'],
      figure: 'parts',
      look: ['R1.reader'],
    }),
    step('parts', 'What if files could be overwritten?', {
      at: { kind: 'versionRead', entity: 'R3.reader' },
      text: 'The table shows which save wrote each part that a reader received.',
      highlight: ['R*'],
      figure: 'parts',
      ask: 'mixed',
    }),
    step('own-copy', 'A cached version is never stale', {
      at: { kind: 'versionRead', entity: 'R1.reader', where: { outcome: 'ownCopy' } },
      when: [IMMUTABLE],
      text: 'LOOKUP returns a version that R1 has read before, so R1 uses its **cache**. Only the name needs checking; the contents need no validation or invalidation.',
      highlight: ['R1: Cache', 'cache hit *'],
    }),
    step('end', 'Immutable does not mean durable', {
      at: { kind: 'runEnd' },
      text: 'A server can acknowledge COMMIT sooner if it writes the file to disk later.',
      highlight: ['F1: Files'],
      ask: 'survives',
    }),
  ],
  predictions: [
    {
      id: 'mixed',
      question:
        'Suppose W overwrites the file in place after R1 has read the first of three parts. What does R1 get?',
      overrides: { files: 'in-place', fileKB: 64, saveAfterMs: 300, cutAtMs: 0 },
      premise: [
        {
          occurs: {
            kind: 'saveBegun',
            where: { save: 2 },
            after: { kind: 'versionPart', entity: 'R1.reader' },
          },
        },
        is('files', 'in-place'),
      ],
      metric: 'versionsMixed',
      choices: [
        answer('All old or all new contents', '=', 1),
        answer('A mixture of old and new', '=', 2),
        answer('An error', '=', 0),
      ],
      because:
        'R1’s first part comes from save 1 and its last from save 2. This **torn read** returns a file that nobody ever wrote. Mutable files need locks to prevent it.',
      reveal: {
        from: { kind: 'versionReading' },
        to: { kind: 'versionRead', entity: 'R3.reader' },
        highlight: ['R1', 'R1: torn read'],
        figure: 'parts',
      },
    },
    {
      id: 'survives',
      question:
        'A single server keeps new files in RAM, but writes names to disk at once. It crashes after W saves v2, and restarts. What does a reader get?',
      overrides: {
        files: 'immutable',
        replyAfterDisk: 'off',
        replicas: 1,
        cutAtMs: 0,
        saveAfterMs: 300,
        fileKB: 64,
      },
      interventions: [
        { time: 6000000000, action: 'crash', target: 'F1' },
        { time: 6500000000, action: 'reboot', target: 'F1' },
      ],
      premise: [
        {
          occurs: { kind: 'crash', entity: 'F1', after: { kind: 'saveEnded', where: { save: 2 } } },
        },
      ],
      metric: 'recoveredState',
      choices: [
        answer('The new version', '=', 'new'),
        answer('The old version', '=', 'old'),
        answer('An error: the file is gone', '=', 'lost'),
      ],
      because:
        'The name survived and refers to v2, but v2 was only in RAM. A file must be on disk, or on another server, before a name refers to it.',
      reveal: {
        from: { kind: 'saveEnded', where: { save: 2 } },
        to: { kind: 'versionRead', where: { outcome: 'failed' } },
        highlight: ['NOT FOUND', 'read failed', 'F1: Name'],
      },
    },
  ],
  invariants: ['one-version-a-read', 'saved-survives', 'version-operations-finish'],
  suggestions: [
    { label: 'Overwrite the file in place', set: { files: 'in-place' } },
    {
      label: 'Crash and restart F1 during the save',
      action: 'crash',
      target: 'F1',
      at: { kind: 'saveBegun', where: { save: 2 } },
      restartMs: 5000,
    },
    {
      label: 'Crash F2',
      action: 'crash',
      target: 'F2',
      at: { ms: 4500 },
      when: [atLeast('replicas', 2)],
    },
  ],
  outcomes: [
    outcome('A read was torn', {
      when: [metricIs('versionsMixed', '>', 1)],
      text: 'A reader received parts of two different saves, because the file was overwritten in place.',
    }),
    outcome('A version was unavailable', {
      when: [{ occurs: { kind: 'versionRead', where: { outcome: 'failed' } } }],
      text: 'The name referred to a version that no reachable server could supply. The read failed instead of returning other contents.',
    }),
    outcome('A save failed', {
      when: [{ occurs: { kind: 'saveEnded', where: { version: 0 } } }],
      text: 'W was told that its save failed. No reader saw a mixture of two saves.',
      lesson: 'swap-the-name',
    }),
    outcome('A name lookup failed', {
      when: [
        {
          occurs: { kind: 'note', entity: 'R*', where: { line: 'The name cannot be looked up*' } },
        },
      ],
      text: 'Only F1 stores the name. Without its answer a reader cannot tell which version is current, even if it has a copy.',
      lesson: 'swap-the-name',
    }),
    outcome('Every completed read got one version', {
      when: [metricIs('versionsMixed', '=', 1)],
      text: 'A reader can fetch each part from any server that has the version. The last read returned the {metric:recoveredState} contents.',
    }),
  ],
  takeaway: {
    text: 'Immutable files can be replicated and cached without a consistency protocol. All change moves into the mapping from names to versions.',
    today:
      'Git objects, container image layers and the files of log-structured databases are immutable.',
    omits: 'Access rights in capabilities, and Amoeba’s own transport. Only F1 stores names.',
    next: 'swap-the-name',
  },
}
