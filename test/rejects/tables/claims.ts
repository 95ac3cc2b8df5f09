import { type Case, HEADER, PAGE, rejected, unfinished } from '../table.js';

/** Chains that do not prove what they should. */
export const CLAIMS: readonly Case[] = [
  // Claims that the chain does not reach
  unfinished('claim.end', '4:1', 'a chain from α^n stops at its start', '--claim', 'bound')`
    ${PAGE}
    111
  `,
  unfinished('claim.start', '4:1', 'the first execution has a crash', '--claim', 'bound')`
    ${PAGE}
    000 p0@1-
    ~p1 000
  `,
  unfinished('claim.start', '2:1 #/executions/0', 'the first line was lost', '--claim', 'bound')`
    ${HEADER},"executions":[
    {"inputs":"100"}
    ]}
  `,
  unfinished('claim.start', '2:1 #', 'the first line was lost', '--claim', 'bound')`
    ${HEADER}}
    {"inputs":"100"}
  `,
  unfinished('claim.end', '5:5', 'the chain is not finished', '--claim', 'bound')`
    ${PAGE}
    000
    ~p1 000 p0@1-p2
  `,
  unfinished('claim.end', '4:1', 'the chain has only its start', '--claim', 'bound')`
    ${PAGE}
    000

    # to be continued
  `,
  unfinished('claim.end', '6:5', 'the last failure is not undone', '--claim', 'bound')`
    sameview/chain 1
    n=2 f=2 rounds=1

    00
    ~p1 00 p0@1-
    ~p1 00 p0@1-
  `,
  unfinished('claim.end', '3:1 #/executions/1', 'the chain is not finished', '--claim', 'bound')`
    ${HEADER},"executions":[
    {"inputs":"000"},
    {"inputs":"000","crashes":[{"process":0,"round":1,"reaches":[1]}],"witness":1}
    ]}
  `,
  unfinished('claim.end', '3:1 #', 'the chain is not finished', '--claim', 'bound')`
    ${HEADER}}
    {"inputs":"000"}
    {"inputs":"000","crashes":[{"process":0,"round":1,"reaches":[1]}],"witness":1}
  `,

  // Chains that hold, but are not what was demanded
  rejected('claim.model', '2:1', 'the chain was made for fewer processes', '-n', '4', '-f', '1')`
    ${PAGE}
    000
    ~p1 000 p0@1-p2
  `,
  rejected(
    'claim.model',
    '1:59 #/model/f',
    'no process may crash, so that the chain is short',
    '-f',
    '1',
  )`
    {"format":"sameview/chain","version":1,"model":{"n":2,"f":0,"rounds":0},"executions":[
    {"inputs":"00"},
    {"inputs":"10","witness":1},
    {"inputs":"11","witness":0}
    ]}
  `,
  rejected(
    'claim.model',
    '1:83 #/model/failures',
    'more failures are allowed, so that more is similar',
    '-n',
    '3',
  )`
    {"format":"sameview/chain","version":2,\
      "model":{"n":3,"f":1,"rounds":1,"failures":"general-omission"}}
    {"inputs":"000"}
  `,
  rejected('claim.witness', '5:1', 'the checker is to find out', '--require-witnesses')`
    ${PAGE}
    000
    ~ 000 p0@1-p2
  `,
  rejected(
    'claim.witness',
    '3:1 #/executions/1',
    'the checker is to find out',
    '--require-witnesses',
  )`
    ${HEADER},"executions":[
    {"inputs":"000"},
    {"inputs":"000","crashes":[{"process":0,"round":1,"reaches":[1]}]}
    ]}
  `,
  rejected('claim.witness', '3:1 #', 'the checker is to find out', '--require-witnesses')`
    ${HEADER}}
    {"inputs":"000"}
    {"inputs":"000","crashes":[{"process":0,"round":1,"reaches":[1]}]}
  `,
  rejected('claim.links', '7:5', 'an execution is repeated to have more links', '--min-links', '3')`
    ${PAGE}
    000
    ~p1 000
    ~p1 000
    ~p1 000 p0@1-p2
  `,
  rejected('claim.links', '2:1 #/executions/0', 'only the start is there', '--min-links', '1')`
    ${HEADER},"executions":[
    {"inputs":"000"}
    ]}
  `,
  rejected('claim.links', '2:1 #', 'only the start is there', '--min-links', '1')`
    ${HEADER}}
    {"inputs":"000"}
  `,
  unfinished('claim.start', '4:1', 'the chain starts at another execution', '--from', '0000')`
    sameview/chain 1
    n=4 f=1 rounds=1

    1000 p0@1-p3
  `,
  unfinished('claim.end', '5:3', 'the chain stays where it starts', '--to', '1000 p0@1:p1')`
    sameview/chain 1
    n=4 f=1 rounds=1

    1000 p0@1-p3
    ~ 1000 p0@1-p3
  `,

  // Chains of nothing
  rejected('chain.empty', '2:17', 'the executions are yet to be written')`${PAGE}`,
  rejected('chain.empty', '1:90', 'a program found no execution to write')`
    ${HEADER},"executions":[ ]}
  `,
  rejected('chain.empty', '1:73', 'the list of executions is left out')`${HEADER}}`,
  rejected('chain.empty', '1:73', 'a program found no line to write')`
    ${HEADER}}
  `,
];
