import {
  choiceParameter,
  numberParameter,
  type Parameter,
} from '../../../../scenario/document/authoring/shorthand.ts'
import { ON_RESET } from '../shared.ts'

export const parameters: readonly Parameter[] = [
  choiceParameter('gateway', 'Gateways', {
    description:
      'The gateways either carry each call over a wide-area protocol of their own or relay the local protocol’s frames unchanged.',
    values: { convert: 'convert the protocol', bridge: 'bridge frames unchanged' },
    fix: 'convert',
  }),
  numberParameter('wanDelayMs', 'One-way delay', [1, 25, 250], {
    description: 'A signal takes this long to travel along the line from one gateway to the other.',
    unit: 'ms',
  }),
  numberParameter('wanKbps', 'Line speed', [56, 2048, 2048], {
    description: 'The line between the two sites carries data at this rate.',
    unit: 'kb/s',
  }),
  numberParameter('fileKB', 'File size', [1, 64, 640], {
    description: 'The client reads a file of this size from the server at the other site.',
    unit: 'KB',
  }),
  numberParameter('windowPackets', 'Window on the line', [1, 16, 64], {
    description:
      'A converting gateway may send this many packets on the line before it must wait for an acknowledgement.',
    unit: 'packets',
  }),
  choiceParameter('failure', 'Gateway failure', {
    description: 'A reboot erases everything that G2 knows about the transfer in progress.',
    values: { none: 'none', reboot: 'G2 reboots at 200 ms' },
  }),
  ON_RESET,
]
