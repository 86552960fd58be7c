import {
  breaks,
  type Effect,
  follows,
  repairs,
  stays,
  whenChanged,
  whenSet,
} from '../../../../scenario/document/authoring/effect-parts.ts'
import { is, metricIs } from '../../../../scenario/document/authoring/shorthand.ts'

export const effects: readonly Effect[] = [
  whenSet(
    'channels',
    'unordered',
    [breaks('conserved')],
    'A marker and a transfer arrive out of order. A transfer that overtakes the marker is counted twice, and one that the marker overtakes is not counted at all.',
  ),
  whenSet(
    'channels',
    'fifo',
    [repairs('conserved')],
    'Transfers and markers arrive in the order in which they were sent, so a marker separates exactly the transfers sent before its sender recorded from those sent afterwards.',
  ),
  whenSet(
    'markers',
    'at-once',
    [repairs('conserved')],
    'On each channel, the marker separates the transfers that were sent before the recording from those after it, so every dollar is counted once.',
  ),
  whenSet(
    'markers',
    'late',
    [breaks('conserved')],
    'A transfer leaves after its sender has recorded, but ahead of the marker. The receiver counts it too, so it is in the snapshot twice.',
  ),
  whenSet(
    'markers',
    'late',
    [metricIs('total', '=', 300), stays('total'), is('channels', 'fifo'), is('recording', 'on')],
    'In this run, no transfer leaves between a bank’s recording and its markers. One that did would be counted twice.',
  ),
  whenSet(
    'markers',
    'not-relayed',
    [breaks('completes')],
    'A bank stops recording a channel only when a marker arrives on it. Only B1 sends markers, so the recording of the other channels never ends.',
  ),
  whenSet(
    'markers',
    'none',
    [breaks('conserved')],
    'Each bank records at a time of its own, and nobody records the channels, so a transfer that crosses the cut is miscounted.',
  ),
  whenSet(
    'recording',
    'off',
    [breaks('conserved')],
    'A transfer that is in transit at the cut is in neither balance, and now nobody records it as the state of its channel.',
  ),
  whenSet(
    'recording',
    'on',
    [repairs('conserved')],
    'A bank records what arrives between its own recording and the channel’s marker. That is exactly the money in transit at the cut.',
  ),
  whenChanged(
    'initiators',
    [stays('markers'), is('markers', 'at-once'), metricIs('total', '=', 300)],
    'However many banks start it, there is one snapshot, and it holds $300. Each bank records only once, so each channel still carries one marker.',
  ),
  whenChanged(
    'transfers',
    [
      follows('messagesSent'),
      stays('markers'),
      is('markers', 'at-once'),
      metricIs('total', '=', 300),
    ],
    'Each channel carries one marker, however many transfers there are. Every transfer is counted once, in a balance or in a channel.',
  ),
]
