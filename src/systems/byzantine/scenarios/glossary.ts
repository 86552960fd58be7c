import { taughtIn } from '../../../scenario/document/library-entry.ts'

export const glossary = taughtIn(['byzantine-generals'], {
  'Byzantine fault':
    'A fault in which a machine behaves arbitrarily, for example by telling its peers different things.',
  'Oral message':
    'An unsigned message: the receiver knows its sender but cannot prove its content to others.',
  'Signed message':
    'A message whose author anyone can verify, and which cannot be altered undetected.',
  'Interactive consistency':
    'All correct processes decide alike, and decide the sender’s value if the sender is correct.',
})
