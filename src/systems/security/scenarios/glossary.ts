import { taughtIn } from '../../../scenario/document/library-entry.ts'

export const glossary = [
  ...taughtIn(['secure-rpc'], {
    'Conversation key': {
      aliases: ['session key'],
      definition: 'A temporary secret key that two parties use for one series of calls.',
    },
    Ticket: {
      definition:
        'A conversation key and a client’s name, encrypted so that only the server can read them. Birrell calls it an authenticator.',
      local: true,
    },
    Nonce:
      'A random number that is used once. An answer that contains it cannot have been recorded earlier.',
    'Replay attack': 'Sending a recorded, genuine message again so that it takes effect twice.',
  }),
  ...taughtIn(['forged-capability'], {
    'One-way function': 'A function that is easy to compute and infeasible to invert.',
    'Check field':
      'The part of an Amoeba capability that ties its rights to a secret of the server.',
    'F-box':
      'A tamper-proof part of a network interface that applies a one-way function to each port on which its machine listens.',
  }),
]
