import {
  breaks,
  type Effect,
  falls,
  follows,
  measured,
  opposes,
  rises,
  stays,
  whenChanged,
  whenSet,
} from '../../../../scenario/document/authoring/effect-parts.ts'
import { is, metricIs } from '../../../../scenario/document/authoring/shorthand.ts'

export const effects: readonly Effect[] = [
  whenSet(
    'transport',
    'message',
    [falls('buffersHeld')],
    'Messages need no connection, so neither end holds buffers for a peer that may have gone.',
  ),
  whenSet(
    'transport',
    'message',
    [measured('framesPerRequest'), falls('setupMs')],
    'Messages need no connection, so nothing is opened or closed. Each write arrives as one message.',
  ),
  whenSet(
    'transport',
    'circuit',
    [rises('setupMs')],
    'A circuit must be opened before the first byte, and closed after the last. In between, it joins the writes into one byte stream.',
  ),
  whenSet(
    'workload',
    'question-and-answer',
    [rises('framesPerRequest'), is('transport', 'circuit')],
    'Opening and closing the circuit take five frames, and a single request must bear them all.',
  ),
  whenSet(
    'workload',
    'file-transfer',
    [falls('framesPerRequest'), is('transport', 'circuit')],
    'The circuit packs many small writes into each packet, and they all share one opening and one closing.',
  ),
  whenSet(
    'workload',
    'remote-login',
    [rises('transferMs')],
    'Each keystroke travels alone and is echoed, so nothing can be packed together. The time is mostly the pauses between keystrokes.',
  ),
  whenSet(
    'workload',
    'mail-drop',
    [rises('framesPerRequest'), is('transport', 'circuit')],
    'There are only two writes to share the frames that open and close the circuit, so each write costs more frames.',
  ),
  whenChanged(
    'packetBytes',
    [opposes('framesPerRequest')],
    'The smaller the packets, the more of them the same bytes need, each with its own header and its own handling.',
  ),
  whenChanged(
    'packetBytes',
    [stays('framesPerRequest'), is('workload', 'question-and-answer')],
    'The question and the answer each fit into one packet of either size.',
  ),
  whenChanged(
    'readBytes',
    [
      stays('framesPerRequest'),
      stays('transferMs'),
      is('transport', 'circuit'),
      metricIs('buffersHeld', '=', 0),
    ],
    'A circuit keeps no boundaries between writes. The same packets arrive, and the read size only decides where B cuts the stream.',
  ),
  whenChanged(
    'readBytes',
    [stays('framesPerRequest'), is('transport', 'message')],
    'A message is always received whole. Only the reader of a circuit chooses how much it takes.',
  ),
  whenChanged(
    'bufferPackets',
    [opposes('transferMs')],
    'A may send only as many packets as B has free buffers. The smaller the window, the more often A waits for B to read.',
  ),
  whenChanged(
    'bufferPackets',
    [follows('buffersHeld')],
    'A circuit reserves a whole window of buffers, and a half-open one never frees them.',
  ),
  whenChanged(
    'bufferPackets',
    [stays('transferMs'), is('workload', 'question-and-answer')],
    'Only one packet of data is on its way at a time, so one buffer is enough.',
  ),
  whenChanged(
    'sleepMs',
    [follows('transferMs'), is('transport', 'circuit')],
    'The data waits in B’s buffers until B wakes. If they fill up, the closed window holds A back, so nothing is lost.',
  ),
  whenChanged(
    'sleepMs',
    [follows('transferMs'), is('transport', 'message')],
    'A message waits until B wakes and receives it, so B’s sleep adds to the time.',
  ),
  whenSet(
    'keepalive',
    'on',
    [falls('buffersHeld')],
    'B probes its silent peer. A has forgotten the circuit and never answers, so B aborts it and frees its buffers.',
  ),
  whenSet(
    'keepalive',
    'off',
    [rises('buffersHeld'), breaks('links-end')],
    'A has forgotten the circuit, and will never close it. To B it looks merely idle, so it stays half-open.',
  ),
  whenChanged(
    'rounds',
    [opposes('framesPerRequest'), is('transport', 'circuit')],
    'The circuit is opened and closed only once, so the more writes it carries, the less of that cost falls on each.',
  ),
  whenChanged(
    'rounds',
    [follows('transferMs'), is('transport', 'message')],
    'Messages need no connection, so there is no set-up to share, and every repetition costs about the same.',
  ),
]
