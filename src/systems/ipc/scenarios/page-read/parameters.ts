import {
  byHandParameter,
  choiceParameter,
  numberParameter,
  type Parameter,
} from '../../../../scenario/document/authoring/shorthand.ts'

export const parameters: readonly Parameter[] = [
  choiceParameter('segments', 'Piggybacking', {
    description: 'Whether a page may travel in the same packet as the message or the reply.',
    values: { off: 'off: separate transfer', on: 'on: in the request or reply' },
    fix: 'on',
  }),
  choiceParameter('direction', 'Direction', {
    description:
      'A read lets the server write into the client’s memory; a write lets it read from there.',
    values: { read: 'read a page', write: 'write a page' },
  }),
  numberParameter('pageBytes', 'Page size', [64, 512, 4096], {
    description:
      'A packet has room for 1,024 bytes besides header and message. The rest of a larger page goes in a move.',
    unit: 'bytes',
    step: 64,
  }),
  choiceParameter('grantCheck', 'Access check', {
    description: 'Whether the kernel confines a server to the segment that the client granted.',
    values: { off: 'off', on: 'on' },
    fix: 'on',
  }),
  choiceParameter('trespass', 'Illegal access', {
    description: 'A bug in the server, triggered by the second page.',
    values: {
      none: 'nothing',
      'after-reply': 'MoveTo after its Reply',
      outside: 'MoveTo outside the segment',
    },
    default: 'after-reply',
  }),
  choiceParameter('clock', 'Processors', {
    description: 'Both machines are SUN workstations of this clock.',
    values: { '8': '8 MHz', '10': '10 MHz' },
    default: '10',
  }),
  choiceParameter('headers', 'Headers', {
    description:
      'V puts its packets straight into Ethernet frames. With a header like IP’s, an exchange costs a fifth more.',
    values: { raw: 'raw Ethernet', 'ip-like': 'like IP' },
  }),
  byHandParameter(),
]
