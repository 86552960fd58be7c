import { testReasons } from '../../../testing/experiments/experiment-text.ts'

testReasons('whole-file-or-pages', [
  [
    ['221000ms:crash:C'],
    {},
    'C edit on P: failed, leaves a half-written file',
    /changes P’s file in place/,
  ],
  [
    ['221000ms:crash:C'],
    { service: 'whole-file' },
    'C edit on A: failed, leaves the old file',
    /only when the file is closed/,
  ],
  [
    ['59000ms:crash:C'],
    {},
    /^C crashes before its read from P and 8 other operations$/,
    /^C crashes/m,
  ],
])
