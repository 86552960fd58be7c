import { taughtIn } from '../../../scenario/document/library-entry.ts'

export const glossary = [
  ...taughtIn(['rpc-stubs'], {
    Stub: 'Generated code that turns a procedure call into a message at the client, and the message back into a call at the server.',
    Marshalling: {
      aliases: ['marshal', 'unmarshal', 'unmarshalling'],
      definition:
        'Packing values into the bytes of a message, in a format that both machines agree on.',
    },
    'Byte order': {
      aliases: ['big-endian', 'little-endian', 'endianness'],
      definition:
        'Whether an integer is stored with its most significant byte first (big-endian) or last (little-endian).',
    },
    'Copy-restore':
      'Passing a variable by copying it to the callee, and copying its final value back on return.',
    'Exporter id':
      'A number that identifies one run of a server. A call with an old one has a stale binding and is refused.',
    Aliases: {
      local: true,
      definition:
        'Two names for one variable, so that a write through either is seen through both.',
    },
    'Stale binding':
      'A client’s binding to a server that has restarted since, and has forgotten the earlier calls.',
  }),
  ...taughtIn(['three-dialects'], {
    'Implicit acknowledgement':
      'A message that is sent anyway and proves that an earlier one arrived, as a reply does for its request.',
    'Port cache': 'An Amoeba kernel’s record of which machine last answered for each service.',
  }),
]
