import {
  differs,
  type Effect,
  falls,
  follows,
  opposes,
  rises,
  stays,
  whenChanged,
  whenRaised,
  whenSet,
} from '../../../../scenario/document/authoring/effect-parts.ts'
import { atLeast, is, isNot } from '../../../../scenario/document/authoring/shorthand.ts'

export const effects: readonly Effect[] = [
  whenChanged(
    'network',
    [differs('throughputMbps'), stays('packetDataBytes'), atLeast('protocolMicros', 800)],
    'The bit rate changes only a packet’s time on the wire. The time in the protocol code stays, so the throughput changes far less than the bandwidth.',
  ),
  whenChanged(
    'network',
    [differs('throughputMbps'), differs('packetDataBytes')],
    'The network sets the size of a packet as well as the bit rate. The protocol code costs the same for any packet, so smaller frames lower the throughput too.',
  ),
  whenSet(
    'protocol',
    'layered',
    [falls('throughputMbps')],
    'The layered protocol checksums and copies each packet, and waits for its ACK. The wire is idle meanwhile.',
  ),
  whenSet(
    'protocol',
    'lean',
    [rises('throughputMbps')],
    'The lean protocol neither checksums nor copies a packet, and waits for one ACK after a whole blast.',
  ),
  whenChanged(
    'protocolMicros',
    [opposes('throughputMbps'), is('overlap', 'off')],
    'Each packet passes the protocol code, the interface and the wire in turn, so the wire is idle for as long as that code runs.',
  ),
  whenChanged(
    'protocolMicros',
    [opposes('throughputMbps'), is('overlap', 'on')],
    'The stages form a pipeline, and the slowest sets the rate. The protocol code limits the throughput only while it is that stage.',
  ),
  whenSet(
    'overlap',
    'on',
    [rises('throughputMbps')],
    'The protocol code, the interface and the wire work on different packets at once, so the slowest stage sets the rate instead of their sum.',
  ),
  whenSet(
    'overlap',
    'off',
    [falls('throughputMbps')],
    'A packet begins only when the one before has passed all three stages, so their times add up.',
  ),
  whenRaised(
    'pairs',
    [falls('throughputMbps')],
    'The transfers together fill the wire, so each gets only a share of it.',
  ),
  whenChanged(
    'pairs',
    [follows('aggregateMbps')],
    'One sender leaves the wire idle while it prepares each packet. Other senders can use that time.',
  ),
  whenChanged(
    'packetBytes',
    [follows('throughputMbps')],
    'The protocol code takes the same time for a packet of any size. The larger the packet, the more data shares that cost, up to the largest packet that fits into a frame.',
  ),
  whenChanged(
    'packetBytes',
    [stays('throughputMbps'), isNot('network', 'fddi10k'), stays('packetDataBytes')],
    'A packet must fit into one frame of this network, so the packets hardly change.',
  ),
  whenChanged(
    'fileKB',
    [follows('throughputMbps'), is('overlap', 'on')],
    'Some stages are idle while the pipeline fills at the start and drains at the end. The larger the file, the smaller the share of the time that this takes.',
  ),
  whenChanged(
    'fileKB',
    [stays('throughputMbps'), is('overlap', 'off'), is('pairs', 1)],
    'Each packet takes the same time, so a file of any size travels at about the same rate.',
  ),
]
