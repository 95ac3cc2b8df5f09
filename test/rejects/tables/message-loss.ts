import { accepted, type Case, invalid, rejected } from '../table.js';

/** The network loses messages, and no process is faulty. */
export const MESSAGE_LOSS: readonly Case[] = [
  accepted(2, 'the sender of a lost message is a witness, and each round may lose f')`
    sameview/chain 2
    n=3 f=2 rounds=2 failures=message-loss

    000 p1/1
    ~p0 000 p1/1 p0/2
    ~p0 000 p1/1 p0/2-p1 p1/2-p2
  `,
  accepted(0, 'all messages of a round may be lost')`
    sameview/chain 2
    n=3 f=6 rounds=2 failures=message-loss

    000 p0/1 p1/1 p2/1
  `,
  invalid('model.faulty', '2:5', 'f is more than the messages of a round')`
    sameview/chain 2
    n=3 f=7 rounds=2 failures=message-loss

    000
  `,
  rejected('execution.too-many-lost', '4:21', 'the lost messages of all senders add up')`
    sameview/chain 2
    n=3 f=2 rounds=2 failures=message-loss

    000 p0/1-p1 p1/2-p0 p2/1
  `,
  rejected('execution.too-many-lost', '2:30 #/executions/0/omissions/0', 'f counts messages')`
    {"format":"sameview/chain","version":2,\
      "model":{"n":3,"f":1,"rounds":1,"failures":"message-loss"},"executions":[
    {"inputs":"000","omissions":[{"process":0,"round":1,"kind":"network","peers":[1,2]}]}
    ]}
  `,
  rejected('execution.too-many-lost', '2:30 #/omissions/0', 'f does not count senders')`
    {"format":"sameview/chain","version":2,\
      "model":{"n":3,"f":1,"rounds":1,"failures":"message-loss"}}
    {"inputs":"000","omissions":[{"process":0,"round":1,"kind":"network","peers":[1,2]}]}
  `,
  rejected('execution.too-many-crashes', '4:5', 'a crash where only the network fails')`
    sameview/chain 2
    n=3 f=2 rounds=2 failures=message-loss

    000 p0@1-p1
  `,
  rejected('execution.omission-kind', '4:7', 'an omission where only the network fails')`
    sameview/chain 2
    n=3 f=2 rounds=2 failures=message-loss

    000 p0!1-p1
  `,
  rejected('execution.omission-kind', '4:7', 'the network fails where only processes do')`
    sameview/chain 2
    n=3 f=2 rounds=2 failures=general-omission

    000 p0/1-p1
  `,
  rejected('execution.round-range', '4:8', 'a message is lost after the last round')`
    sameview/chain 2
    n=3 f=2 rounds=2 failures=message-loss

    000 p0/3-p1
  `,
  rejected('link.view-differs', '5:2', 'the receiver of a lost message tells its sender')`
    sameview/chain 2
    n=3 f=2 rounds=2 failures=message-loss

    000
    ~p0 000 p0/1-p1
  `,
];
