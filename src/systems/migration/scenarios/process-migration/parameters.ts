import {
  byHandParameter,
  choiceParameter,
  is,
  numberParameter,
} from '../../../../scenario/document/authoring/shorthand.ts'
import type { Parameter } from '../../../../scenario/document/document.ts'

export const parameters: readonly Parameter[] = [
  choiceParameter('method', 'Migration method', {
    description:
      'Freeze the program for the whole copy, or copy while it runs and freeze it only for the last dirty pages.',
    values: { 'freeze-and-copy': 'stop-and-copy', 'pre-copy': 'pre-copy' },
    fix: 'pre-copy',
  }),
  choiceParameter('happens', 'Event', {
    description: 'The chosen crash or message loss strikes at a fixed stage of the migration.',
    values: {
      nothing: 'nothing',
      'new-dies': 'New crashes in the second round',
      'here-lost': 'the location broadcast is lost',
      'answer-lost': 'a reply to C is lost twice before the freeze',
      'old-dies': 'Old crashes after the migration',
      'word-lost': 'the reply to TAKE OVER is lost',
      'call-lost': 'TAKE OVER is lost',
      'dies-in-doubt': 'the reply to TAKE OVER is lost and New crashes',
    },
  }),
  numberParameter('addressSpaceKB', 'Address space', [64, 1024, 2048], {
    description:
      'The program has this much memory, all of which must reach the new machine to complete a copy.',
    unit: 'KB',
    step: 64,
  }),
  numberParameter('dirtyKBps', 'Memory dirtied per second', [0, 50, 600], {
    description:
      'The running program writes to its memory at this rate, and pre-copy must send the modified pages again.',
    unit: 'KB',
    step: 10,
  }),
  numberParameter('workingSetKB', 'Working set', [8, 64, 512], {
    description: 'The memory that the program keeps modifying.',
    unit: 'KB',
    step: 8,
  }),
  numberParameter('roundsMax', 'Maximum pre-copy rounds', [1, 3, 8], {
    description:
      'Pre-copy makes at most this many passes over memory before it freezes the program.',
    usedWhen: [is('method', 'pre-copy')],
  }),
  numberParameter('pauseMs', 'Pause after each 8 KB', [0, 10, 50], {
    description:
      'Copying has priority over all programs. The program that is being copied runs in these pauses.',
    usedWhen: [is('method', 'pre-copy')],
    unit: 'ms',
    step: 5,
  }),
  choiceParameter('replyPending', 'A client of a frozen program', {
    description: 'Whether the kernel tells a sender that its request has to wait.',
    values: { off: 'gets no response', on: 'gets REPLY-PENDING' },
    fix: 'on',
  }),
  choiceParameter('rest', 'Final dirty pages', {
    description: 'Pages still to be copied when the program is frozen.',
    values: { left: 'are skipped', copied: 'are copied while it is frozen' },
    fix: 'copied',
  }),
  choiceParameter('oldCopy', 'The source copy', {
    description:
      'After the migration, the original is either deleted or wrongly left running beside the new copy.',
    values: { kept: 'keeps running', deleted: 'is deleted' },
    fix: 'deleted',
  }),
  choiceParameter('inDoubt', 'If the handover times out, Old', {
    description: 'Old has sent TAKE OVER and received no reply.',
    values: {
      'goes-on': 'resumes its copy',
      'gives-up': 'discards its copy',
      asks: 'queries the outcome',
    },
    fix: 'asks',
  }),
  choiceParameter('answers', 'Cached replies', {
    description: 'The kernel’s duplicate filter, which recognises retransmitted requests.',
    values: { stay: 'are forgotten', move: 'migrate with the program' },
    fix: 'move',
  }),
  choiceParameter('leans', 'Residual dependency', {
    description: 'The program may keep using a server on its original host.',
    values: { no: 'none', yes: 'a server on Old' },
  }),
  choiceParameter('returns', 'The program can migrate back', {
    description:
      'Whether, by hand, each of the two machines can both send and receive the program. Its worker then also runs for 6 s longer.',
    default: 'off',
  }),
  byHandParameter(),
]
