import { accepted, type Case, HEADER, PAGE } from '../table.js';

/** Chains that are accepted, however odd they look. */
export const ACCEPTED: readonly Case[] = [
  accepted(2, 'lines end as on Windows')`
    sameview/chain 1\r
    n=3 f=1 rounds=1\r
    \r
    000\r
    ~p1 000 p0@1-p2\r
    ~p2 000 p0@1\r
  `,
  accepted(2, 'a byte-order mark comes first')`
    \ufeff${PAGE}
    000
    ~p1 000 p0@1-p2
    ~p2 000 p0@1
  `,
  accepted(1, 'a byte-order mark and line ends of Windows')`
    \ufeff${HEADER},"executions":[\r
    {"inputs":"000"},\r
    {"inputs":"000","crashes":[{"process":0,"round":1,"reaches":[1]}],"witness":1}\r
    ]}\r
  `,
  accepted(1, 'a byte-order mark and line ends of Windows, in lines')`
    \ufeff${HEADER}}\r
    {"inputs":"000"}\r
    {"inputs":"000","crashes":[{"process":0,"round":1,"reaches":[1]}],"witness":1}\r
  `,
  accepted(2, 'the last line does not end')`
    ${PAGE}
    000
    ~p1 000 p0@1-p2
    ~p2 000 p0@1`,
  accepted(1, 'the last line does not end, in lines')`
    ${HEADER}}
    {"inputs":"000"}
    {"inputs":"000","crashes":[{"process":0,"round":1,"reaches":[1]}],"witness":1}`,
  accepted(1, 'blank lines stand between the lines')`

    ${HEADER}}

     \x20
    {"inputs":"000"}

    {"inputs":"000","crashes":[{"process":0,"round":1,"reaches":[1]}],"witness":1}

  `,
  accepted(2, 'tabs and comments stand everywhere')`

    # a comment
    \tsameview/chain\t1 # the format
    \tf=1\tn=3 rounds=1 # α

    \t000\t# α^0
    \t~p1\t000\tp0@1-p2
    ~p2 000 p0@1 # 😀
  `,
  accepted(2, 'the witness is left out, with and without a blank')`
    ${PAGE}
    000
    ~ 000 p0@1-p2
    ~000 p0@1
  `,
  accepted(2, 'a link joins two equal executions')`
    ${PAGE}
    000 p0@1
    ~p1 000 p0@1
    ~p2 000 p0@1
  `,
  accepted(1, 'reaching all in round 1 looks like reaching none in round 2')`
    sameview/chain 1
    n=3 f=1 rounds=2

    000 p0@1-
    ~p1 000 p0@2
  `,
  accepted(1, 'the only process that heard the message is never heard again')`
    sameview/chain 1
    n=4 f=2 rounds=2

    0000 p0@1:p1 p1@2
    ~p3 0000 p0@1 p1@2
  `,
  accepted(1, 'the keys are sorted, so that the executions come before their model')`
    {"executions":[
    {"inputs":"000"},
    {"crashes":[{"process":0,"reaches":[1],"round":1}],"inputs":"000","witness":1}
    ],"format":"sameview/chain","model":{"f":1,"n":3,"rounds":1},"version":1}
  `,
  accepted(0, 'lines end as on an old Macintosh')`sameview/chain 1\rn=3 f=1 rounds=1\r000\r`,
  accepted(1, 'keys are escaped')`
    ${HEADER},"\\u0065xecution\\u0073":[
    {"input\\u0073":"000"},
    {"inputs":"000","crashes":[{"process":0,"round":1,"reaches":[1]}],"witness":1}
    ]}
  `,
  accepted(1, 'whole numbers are written with fractions and exponents')`
    {"format":"sameview/chain","version":1.0,"model":{"n":3e0,"f":10e-1,"rounds":1},"executions":[
    {"inputs":"000"},
    {"inputs":"000","crashes":[{"process":-0,"round":1.0,"reaches":[0.1e1]}],"witness":1E+0}
    ]}
  `,
  accepted(1, 'names hold quotes, brackets and half characters')`
    ${HEADER},"executions":[
    {"inputs":"000","name":"\\u03b1^0 \\"quoted\\" \\\\ \\/ \\ud800 \u007f 😀 ] } ,"},
    {"inputs":"000","crashes":[{"process":0,"round":1,"reaches":[1]}] , "witness":1}
    ]}
  `,
  accepted(1, 'an editor has spread the header over many lines')`
    {
      "format": "sameview/chain",
      "version": 1,
      "model": { "n": 3, "f": 1, "rounds": 1 }
    }
    {"inputs":"000"}
    {"inputs":"000","crashes":[{"process":0,"round":1,"reaches":[1]}],"witness":1}
  `,
  accepted(1, 'blanks and line ends stand wherever JSON allows them')`


     {"format" :\r
    "sameview/chain" ,\t"version" :\r
    1 ,\t"model" :\r
    {"n" :\r
    3 ,\t"f" :\r
    1 ,\t"rounds" :\r
    1} ,\t"executions" :\r
    [
    {"inputs" :\r
    "000"}  ,\t{"inputs" :\r
    "000" ,\t"crashes" :\r
    [{"process" :\r
    0 ,\t"round" :\r
    1 ,\t"reaches" :\r
    [1]}] ,\t"witness" :\r
    1}
    ]}

  `,
  accepted(1, 'an empty list of crashes is as good as none')`
    ${HEADER}}
    {"inputs":"000","crashes":[]}
    {"inputs":"000","crashes":[],"witness":0}
  `,
];
