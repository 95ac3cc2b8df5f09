import { accepted, type Case, invalid, rejected, unfinished } from '../table.js';

/** Other failures than crashes, other values than 0 and 1. */
export const FAILURES: readonly Case[] = [
  rejected('execution.process-range', '5:15', 'processes are counted from 1')`
    sameview/chain 2
    n=4 f=1 rounds=1 failures=send-omission

    0000
    ~p1 0000 p0!1-p4
  `,
  accepted(2, 'no other process can tell whether the sender or the receiver lost a message')`
    sameview/chain 2
    n=4 f=1 rounds=1 failures=general-omission

    # The same message is lost, first for the sender's sake, then for the receiver's
    0000 p0!1-p3
    ~p1 0000 p3?1-p0
    ~ 0000
  `,
  unfinished(
    'claim.end',
    '5:5',
    'a process in the last execution is faulty, though nothing is lost',
    '--claim',
    'bound',
  )`
    sameview/chain 2
    n=3 f=1 rounds=1 failures=send-omission

    000
    ~p1 000 p0!1-
  `,
  unfinished(
    'claim.start',
    '2:1 #/executions/0',
    'a process in the first execution is faulty, though nothing is lost',
    '--claim',
    'bound',
  )`
    {"format":"sameview/chain","version":2,\
      "model":{"n":3,"f":1,"rounds":1,"failures":"send-omission"},"executions":[
    {"inputs":"000","omissions":[{"process":0,"round":1,"kind":"send","peers":[]}]}
    ]}
  `,
  rejected(
    'execution.too-many-faulty',
    '3:80 #/executions/1/omissions/0',
    'a process that omits is not counted among the faulty',
  )`
    {"format":"sameview/chain","version":2,\
      "model":{"n":4,"f":1,"rounds":2,"failures":"general-omission"},"executions":[
    {"inputs":"0000"},
    {"inputs":"0000","crashes":[{"process":1,"round":1,"reaches":[]}],\
      "omissions":[{"process":0,"round":1,"kind":"send","peers":[3]}]}
    ]}
  `,
  accepted(1, 'the second version needs neither failures nor values')`
    sameview/chain 2
    n=3 f=1 rounds=1

    000
    ~p1 000 p0@1-p2
  `,
  accepted(1, 'a process omits in the round in which it crashes')`
    {"format":"sameview/chain","version":2,\
      "model":{"n":3,"f":1,"rounds":2,"failures":"send-omission"}}
    {"inputs":"000","crashes":[{"process":0,"round":2,"reaches":[1,2]}],\
      "omissions":[{"process":0,"round":2,"kind":"send","peers":[2]}]}
    {"inputs":"000","crashes":[{"process":0,"round":2,"reaches":[1]}]}
  `,
  invalid('model.values', '1:81 #/model/values', 'a value would not be one digit')`
    {"format":"sameview/chain","version":2,"model":{"n":4,"f":1,"rounds":1,"values":11},\
      "executions":[
    {"inputs":"0000"}
    ]}
  `,
  accepted(2, 'without rounds nothing can be lost')`
    sameview/chain 2
    n=2 f=1 rounds=0 failures=general-omission

    00
    ~p0 01
    ~p1 11
  `,
  invalid('format.schema', '3:61 #/omissions/0/kind', 'the kind is another word')`
    {"format":"sameview/chain","version":2,\
      "model":{"n":4,"f":1,"rounds":2,"failures":"general-omission"}}
    {"inputs":"0000"}
    {"inputs":"0000","omissions":[{"process":0,"round":1,"kind":"lose","peers":[3]}]}
  `,
  rejected('link.view-differs', '6:2', 'the receiver of the lost message is the witness')`
    sameview/chain 2
    n=4 f=2 rounds=1 failures=general-omission

    # p3 is correct, and hears p0 no more
    0000 p0!1-
    ~p3 0000 p0!1-p3
  `,
  invalid('format.syntax', '2:18', 'the failures are left blank')`
    sameview/chain 2
    n=4 f=1 rounds=1 failures=

    0000
  `,
  invalid('model.values', '1:81 #/model/values', 'there is nothing to propose')`
    {"format":"sameview/chain","version":2,"model":{"n":4,"f":1,"rounds":1,"values":0}}
    {"inputs":"0000"}
  `,
  rejected('execution.round-range', '5:13', 'rounds are counted from 0, or one is forgotten')`
    sameview/chain 2
    n=4 f=1 rounds=1 failures=send-omission

    0000
    ~p1 0000 p0!2
  `,
  rejected('execution.omission-kind', '5:12', 'the model is not told that processes go on')`
    sameview/chain 1
    n=4 f=1 rounds=1

    0000
    ~p1 0000 p0!1-p3
  `,
  rejected('execution.reached-twice', '5:18', 'a sender is mistyped')`
    sameview/chain 2
    n=4 f=1 rounds=1 failures=receive-omission

    0000
    ~p1 0000 p0?1-p2,p2
  `,
  rejected('execution.reaches-itself', '5:18', 'a process misses its own message')`
    sameview/chain 2
    n=4 f=1 rounds=1 failures=receive-omission

    0000
    ~p1 0000 p0?1-p2,p0
  `,
  rejected('execution.process-range', '5:10', 'processes are counted from 1')`
    sameview/chain 2
    n=4 f=1 rounds=1 failures=send-omission

    0000
    ~p1 0000 p4!1
  `,
  invalid('format.syntax', '5:13', 'the round is forgotten')`
    sameview/chain 2
    n=4 f=1 rounds=1 failures=send-omission

    0000
    ~p1 0000 p0!-p3
  `,
  rejected('execution.omits-twice', '5:26', 'each lost message is written for itself')`
    sameview/chain 2
    n=4 f=1 rounds=2 failures=general-omission

    0000
    ~p1 0000 p0!1-p3 p0?1-p3 p0!1-p2
  `,
  rejected(
    'execution.omits-twice',
    '3:81 #/executions/1/omissions/1',
    'each lost message is written for itself',
  )`
    {"format":"sameview/chain","version":2,\
      "model":{"n":4,"f":1,"rounds":2,"failures":"general-omission"},"executions":[
    {"inputs":"0000"},
    {"inputs":"0000","omissions":[{"process":0,"round":1,"kind":"send","peers":[3]},\
      {"process":0,"round":1,"kind":"send","peers":[2]}]}
    ]}
  `,
  rejected('execution.omits-twice', '3:84 #/omissions/1', 'a loss was copied twice')`
    {"format":"sameview/chain","version":2,\
      "model":{"n":4,"f":1,"rounds":2,"failures":"general-omission"}}
    {"inputs":"0000"}
    {"inputs":"0000","omissions":[{"process":0,"round":1,"kind":"receive","peers":[3]},\
      {"process":0,"round":1,"kind":"receive","peers":[3]}]}
  `,
  invalid('model.values', '2:18', 'values are counted from 0')`
    sameview/chain 2
    n=4 f=1 rounds=1 values=1

    0000
  `,
  rejected('execution.process-range', '5:18', 'processes are counted from 1')`
    sameview/chain 2
    n=4 f=1 rounds=1 failures=send-omission

    0000
    ~p1 0000 p0!1:p1,p4
  `,
  rejected(
    'link.no-witness',
    '3:1 #/executions/1',
    'keys stand in another order, and a crash is missed',
  )`
    {"version":2,"model":{"values":3,"failures":"general-omission",\
      "rounds":2,"f":2,"n":4},"format":"sameview/chain","executions":[
    {"omissions":[{"peers":[3],"kind":"send","round":1,"process":0}],\
      "crashes":[{"round":2,"process":1,"reaches":[]}],"inputs":"0212"},
    {"omissions":[{"peers":[3],"kind":"send","round":1,"process":0}],"inputs":"0212"}
    ]}
  `,
  rejected('execution.omission-kind', '5:12', 'the loss is blamed on the receiver')`
    sameview/chain 2
    n=4 f=1 rounds=1 failures=send-omission

    0000
    ~p1 0000 p3?1-p0
  `,
  rejected(
    'execution.omission-kind',
    '3:61 #/executions/1/omissions/0/kind',
    'the loss is blamed on the receiver',
  )`
    {"format":"sameview/chain","version":2,\
      "model":{"n":4,"f":1,"rounds":2,"failures":"send-omission"},"executions":[
    {"inputs":"0000"},
    {"inputs":"0000","omissions":[{"process":3,"round":1,"kind":"receive","peers":[0]}]}
    ]}
  `,
  rejected(
    'execution.omission-kind',
    '3:61 #/omissions/0/kind',
    'the loss is blamed on the receiver',
  )`
    {"format":"sameview/chain","version":2,\
      "model":{"n":4,"f":1,"rounds":2,"failures":"send-omission"}}
    {"inputs":"0000"}
    {"inputs":"0000","omissions":[{"process":3,"round":1,"kind":"receive","peers":[0]}]}
  `,
  rejected(
    'execution.crash-round-taken',
    '5:21',
    'the textbook has a process silenced in the round of another',
  )`
    sameview/chain 2
    n=4 f=2 rounds=2 failures=one-per-round

    0000 p0@2-p2
    ~p3 0000 p0@2-p2 p1@2
  `,
  rejected(
    'execution.crash-round-taken',
    '3:87 #/executions/1/crashes/1/round',
    'all crash at once',
  )`
    {"format":"sameview/chain","version":2,\
      "model":{"n":4,"f":2,"rounds":2,"failures":"one-per-round"},"executions":[
    {"inputs":"0000"},
    {"inputs":"0000","crashes":[{"process":0,"round":1,"reaches":[]},\
      {"process":1,"round":1,"reaches":[0]}]}
    ]}
  `,
  rejected(
    'execution.crash-round-taken',
    '3:88 #/crashes/1/round',
    'two fall silent in the last round',
  )`
    {"format":"sameview/chain","version":2,\
      "model":{"n":4,"f":2,"rounds":2,"failures":"one-per-round"}}
    {"inputs":"0000"}
    {"inputs":"0000","crashes":[{"process":1,"round":2,"reaches":[0]},\
      {"process":0,"round":2,"reaches":[]}]}
  `,
  rejected('execution.omission-kind', '5:12', 'the loss is blamed on the sender')`
    sameview/chain 2
    n=4 f=1 rounds=1 failures=receive-omission

    0000
    ~p1 0000 p0!1-p3
  `,
  rejected('link.view-differs', '6:2', 'a process that missed a message goes on, and tells of it')`
    sameview/chain 2
    n=4 f=1 rounds=2 failures=receive-omission

    # p3 misses p0 in round 1, goes on, and tells everybody in round 2
    0000
    ~p1 0000 p3?1-p0
  `,
  invalid('format.duplicate-key', '2:33', 'the failures were changed, and the old ones left in')`
    sameview/chain 2
    n=4 f=1 rounds=1 failures=crash failures=send-omission

    0000
  `,
  rejected(
    'execution.too-many-faulty',
    '5:26',
    'one message is blamed on its sender, another on its receiver',
  )`
    sameview/chain 2
    n=4 f=1 rounds=2 failures=general-omission

    0000
    ~p1 0000 p0!1-p3 p0!2-p3 p3?1-p1
  `,
  rejected(
    'execution.too-many-faulty',
    '3:81 #/omissions/1',
    'a process is faulty that loses nothing',
  )`
    {"format":"sameview/chain","version":2,\
      "model":{"n":4,"f":1,"rounds":2,"failures":"general-omission"}}
    {"inputs":"0000"}
    {"inputs":"0000","omissions":[{"process":0,"round":1,"kind":"send","peers":[3]},\
      {"process":3,"round":1,"kind":"receive","peers":[]}]}
  `,
  rejected('link.no-witness', '5:1', 'an input changes while its process is still heard')`
    sameview/chain 2
    n=4 f=2 rounds=2 failures=general-omission values=3

    0000
    ~    0020 p2!1 p2!2
    ~p1  0120 p2!1 p2!2
  `,
  invalid('model.problem', '2:18', 'a later deadline is earlier than the one before')`
    sameview/chain 3
    n=4 f=1 rounds=2 deadline=2,1

    0000
  `,
  invalid('model.problem', '1:59 #/model/f', 'no process needs to be correct')`
    {"format":"sameview/chain","version":3,\
      "model":{"n":2,"f":2,"rounds":1,"problem":{"validity":"commit"}},\
      "executions":[{"inputs":"00"}]}
  `,
  invalid('model.problem', '1:81 #/model/values', 'a problem has three values')`
    {"format":"sameview/chain","version":3,\
      "model":{"n":3,"f":1,"rounds":1,"values":3,"problem":{"validity":"commit"}}}
    {"inputs":"000"}
  `,
  invalid('model.failures', '2:18', 'nothing is known of these failures')`
    sameview/chain 2
    n=4 f=1 rounds=1 failures=byzantine

    0000
  `,
  invalid('model.failures', '1:83 #/model/failures', 'nothing is known of these failures')`
    {"format":"sameview/chain","version":2,\
      "model":{"n":4,"f":1,"rounds":1,"failures":"byzantine"},"executions":[
    {"inputs":"0000"}
    ]}
  `,
  invalid('model.failures', '1:83 #/model/failures', 'it is not said which omissions')`
    {"format":"sameview/chain","version":2,"model":{"n":4,"f":1,"rounds":1,"failures":"omission"}}
    {"inputs":"0000"}
  `,
  rejected('execution.input-value', '5:7', 'values are counted from 1')`
    sameview/chain 2
    n=4 f=1 rounds=1 values=3

    0000
    ~p0 0030
  `,
  invalid('format.schema', '1:81 #/model/values', 'the number of values was computed')`
    {"format":"sameview/chain","version":2,"model":{"n":4,"f":1,"rounds":1,"values":2.5}}
    {"inputs":"0000"}
  `,
  invalid(
    'format.schema',
    '1:81 #/model/values',
    'a program writes the first version whatever it says',
  )`
    {"format":"sameview/chain","version":1,"model":{"n":4,"f":1,"rounds":1,"values":3}}
    {"inputs":"0000"}
  `,
  invalid('format.schema', '2:18', 'what the second version says stands in the first')`
    sameview/chain 1
    n=4 f=1 rounds=1 failures=send-omission

    0000
  `,
  invalid(
    'format.schema',
    '1:83 #/model/failures',
    'a program writes the first version whatever it says',
  )`
    {"format":"sameview/chain","version":1,\
      "model":{"n":4,"f":1,"rounds":1,"failures":"send-omission"},"executions":[
    {"inputs":"0000"}
    ]}
  `,
  invalid('format.schema', '3:31 #/omissions/0', 'no peers are named, where all are meant')`
    {"format":"sameview/chain","version":2,\
      "model":{"n":4,"f":1,"rounds":2,"failures":"general-omission"}}
    {"inputs":"0000"}
    {"inputs":"0000","omissions":[{"process":0,"round":1,"kind":"send"}]}
  `,
  rejected('link.witness-faulty', '5:2', 'the witness is faulty, though it sees the same')`
    sameview/chain 2
    n=4 f=1 rounds=1 failures=receive-omission

    0000
    ~p3 0000 p3?1-
  `,
];
