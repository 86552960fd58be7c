import {
  choiceParameter,
  numberParameter,
  type Parameter,
} from '../../../../scenario/document/authoring/shorthand.ts'

export const parameters: readonly Parameter[] = [
  choiceParameter('network', 'Network', {
    description: 'The network sets the bit rate and the largest frame.',
    values: {
      fddi10k: 'FDDI with 10 KB frames (hypothetical)',
      fddi: 'FDDI, 100 Mb/s',
      eth10: 'Ethernet, 10 Mb/s',
    },
  }),
  choiceParameter('protocol', 'Protocol', {
    description:
      'The lean protocol acknowledges a blast of 64 packets at once, whereas the layered one acknowledges, checksums and copies each packet.',
    values: { lean: 'lean (blast)', layered: 'layered (ACK, checksum and copy per packet)' },
  }),
  numberParameter('protocolMicros', 'Protocol time per packet', [0, 800, 5000], {
    description:
      'The protocol code takes this much processor time for each packet, whatever its size.',
    unit: 'µs',
    step: 50,
  }),
  numberParameter('hardwareMicros', 'Interface time per 10 KB', [0, 800, 2000], {
    description: 'The network interface takes this long for every 10 KB that it handles.',
    unit: 'µs',
    step: 50,
  }),
  choiceParameter('overlap', 'Overlap the stages', {
    description:
      'With overlap, the protocol code, the interface and the wire work on different packets at the same time.',
    values: { off: 'off', on: 'on' },
  }),
  numberParameter('pairs', 'Pairs of hosts', [1, 1, 8], {
    description:
      'This many senders each transfer a file to their own receiver over the same network.',
  }),
  numberParameter('packetBytes', 'Largest packet', [1000, 10_000, 10_000], {
    description:
      'The file is sent in packets of this size, or of the whole kilobytes that fit in a frame: 1,024 bytes on Ethernet and 4,096 on FDDI.',
    unit: 'bytes',
    step: 1000,
  }),
  numberParameter('fileKB', 'File size', [50, 100, 2000], {
    description: 'Each sender transfers a file of this size.',
    unit: 'KB',
    step: 50,
  }),
  numberParameter('receiverMicros', 'Receiver time per packet', [0, 0, 5000], {
    description:
      'The receiver needs this much extra processor time for each packet. At 0, slowing it has no effect.',
    unit: 'µs',
    step: 50,
  }),
]
