import {
  choiceParameter,
  numberParameter,
  type Parameter,
} from '../../../../scenario/document/authoring/shorthand.ts'

export const parameters: readonly Parameter[] = [
  choiceParameter('transport', 'Transport', {
    description: 'Both are reliable and use the same packets.',
    values: { circuit: 'virtual circuit', message: 'messages' },
  }),
  choiceParameter('workload', 'Workload', {
    description: 'What the writer sends.',
    values: {
      pipe: 'pipe: six uneven writes',
      'question-and-answer': 'one request and reply',
      'file-transfer': 'file transfer: 64 writes',
      'remote-login': 'remote login: echoed keystrokes',
      'mail-drop': 'mail: envelope and body',
    },
  }),
  numberParameter('packetBytes', 'Packet size', [128, 512, 1500], {
    description: 'Includes a 28-byte header.',
    unit: 'B',
  }),
  numberParameter('writeBytes', 'Write size', [1, 100, 2000], {
    description: 'The pipe and mail workloads write multiples of it.',
    unit: 'B',
  }),
  numberParameter('readBytes', 'Read size', [1, 350, 2000], {
    description: 'The most that one read takes from a circuit.',
    unit: 'B',
  }),
  numberParameter('bufferPackets', 'Window', [1, 8, 32], {
    description: 'Packets that the receiver can buffer.',
    unit: 'packets',
  }),
  numberParameter('sleepMs', 'Reader sleeps', [0, 0, 1000], {
    description: 'The pause before the first read.',
    unit: 'ms',
  }),
  choiceParameter('keepalive', 'Keepalive', {
    description: 'Whether a circuit probes a peer that has been silent for two seconds.',
    values: { off: 'off', on: 'on' },
    fix: 'on',
  }),
  numberParameter('lossPercent', 'Loss', [0, 0, 10], {
    description: 'The share of frames that are lost.',
    unit: '%',
  }),
  numberParameter('rounds', 'Repetitions', [1, 1, 10], {
    description: 'How often the workload is repeated on one connection.',
  }),
]
