import { type Case, HEADER, invalid } from '../table.js';

/** Sound JSON and NDJSON with wrong fields. */
export const FIELDS: readonly Case[] = [
  // JSON and NDJSON: what the schema does not allow
  invalid('format.schema', '1:1 #', 'an empty object is no chain')`
    {}
  `,
  invalid('format.other', '1:11 #/format', 'the file is of another format')`
    {"format":"sameview/run","version":1,"model":{"n":3,"f":1,"rounds":1},"executions":[]}
  `,
  invalid('format.schema', '1:1 #', 'the name of the format is forgotten')`
    {"version":1,"model":{"n":3,"f":1,"rounds":1},"executions":[
    {"inputs":"000"}
    ]}
  `,
  invalid('format.schema', '1:1 #', 'the version is forgotten')`
    {"format":"sameview/chain","model":{"n":3,"f":1,"rounds":1},"executions":[
    {"inputs":"000"}
    ]}
  `,
  invalid('format.schema', '1:1 #', 'the model is forgotten')`
    {"format":"sameview/chain","version":1}
    {"inputs":"000"}
  `,
  invalid('format.schema', '1:1 #', 'the model is not an object of its own')`
    {"format":"sameview/chain","version":1,"n":3,"f":1,"rounds":1,"executions":[
    {"inputs":"000"}
    ]}
  `,
  invalid('format.schema', '1:48 #/model', 'rounds is forgotten')`
    {"format":"sameview/chain","version":1,"model":{"n":3,"f":1},"executions":[
    {"inputs":"000"}
    ]}
  `,
  invalid('format.schema', '1:76 #/model/r', 'the model has a field of another name')`
    {"format":"sameview/chain","version":1,"model":{"n":3,"f":1,"rounds":1,"r":1}}
    {"inputs":"000"}
  `,
  invalid('format.schema', '1:48 #/model', 'the model is written as in a .chain file')`
    {"format":"sameview/chain","version":1,"model":"n=3 f=1 rounds=1","executions":[]}
  `,
  invalid('format.schema', '1:53 #/model/n', 'a number is put into quotes')`
    {"format":"sameview/chain","version":1,"model":{"n":"3","f":1,"rounds":1},"executions":[]}
  `,
  invalid('format.schema', '1:53 #/model/n', 'a number has a fraction')`
    {"format":"sameview/chain","version":1,"model":{"n":2.5,"f":1,"rounds":1}}
  `,
  invalid('format.schema', '1:53 #/model/n', 'a number is larger than any')`
    {"format":"sameview/chain","version":1,"model":{"n":1e999,"f":1,"rounds":1},"executions":[]}
  `,
  invalid('format.schema', '1:86 #/executions', 'the executions are numbered instead of listed')`
    ${HEADER},"executions":{"0":{"inputs":"000"}}}
  `,
  invalid('format.schema', '1:86 #/executions', 'the executions are null')`
    ${HEADER},"executions":null}
  `,
  invalid('format.schema', '1:82 #/author', 'the author signs in a field of her own')`
    ${HEADER},"author":"Ada","executions":[
    {"inputs":"000"}
    ]}
  `,
  invalid('format.schema', '3:11 #/links', 'the number of links is added at the end')`
    ${HEADER},"executions":[
    {"inputs":"000"}
    ],"links":15}
  `,
  invalid(
    'format.schema',
    '1:130 #/links',
    'the number of links is added at the end of a single line',
  )`
    ${HEADER},"executions":[{"inputs":"000","name":"😀 α 😀"}],"links":0}
  `,
  invalid('format.schema', '3:11 #/a~1b~0c', 'a key has characters that a pointer must escape')`
    ${HEADER},"executions":[
    {"inputs":"000"}
    ],"a/b~c":1}
  `,
  invalid('format.schema', '2:29 #/__proto__', 'a key is called __proto__')`
    ${HEADER}}
    {"inputs":"000","__proto__":{"witness":1}}
  `,
  invalid('format.schema', '2:1 #/executions/0', 'the executions are written as in a .chain file')`
    ${HEADER},"executions":[
    "000",
    "000 p0@1-p2"
    ]}
  `,
  invalid('format.schema', '3:1 #/executions/1', 'an execution is null')`
    ${HEADER},"executions":[
    {"inputs":"000"},
    null
    ]}
  `,
  invalid('format.schema', '2:1 #', 'an execution is a list')`
    ${HEADER}}
    ["000"]
  `,
  invalid('format.schema', '2:1 #', 'an execution is just its inputs')`
    ${HEADER}}
    100
  `,
  invalid(
    'format.schema',
    '3:1 #/executions/1',
    'the inputs are left out where they do not change',
  )`
    ${HEADER},"executions":[
    {"inputs":"000"},
    {"crashes":[],"witness":1}
    ]}
  `,
  invalid('format.schema', '2:11 #/executions/0/inputs', 'the inputs are a list of numbers')`
    ${HEADER},"executions":[
    {"inputs":[0,0,0]}
    ]}
  `,
  invalid('format.schema', '2:11 #/inputs', 'the inputs are a number')`
    ${HEADER}}
    {"inputs":111}
  `,
  invalid(
    'format.schema',
    '3:27 #/executions/1/witness',
    'the witness is written as in a .chain file',
  )`
    ${HEADER},"executions":[
    {"inputs":"000"},
    {"inputs":"000","witness":"p1"}
    ]}
  `,
  invalid('format.schema', '3:27 #/witness', 'a witness that is left out is written as null')`
    ${HEADER}}
    {"inputs":"000"}
    {"inputs":"000","witness":null}
  `,
  invalid('format.schema', '3:27 #/executions/1/witness', 'all witnesses are listed')`
    ${HEADER},"executions":[
    {"inputs":"000"},
    {"inputs":"000","witness":[1,2]}
    ]}
  `,
  invalid('format.schema', '2:24 #/executions/0/name', 'the name is a number')`
    ${HEADER},"executions":[
    {"inputs":"000","name":0}
    ]}
  `,
  invalid('format.schema', '3:25 #/executions/1/crash', 'crashes is written without its plural')`
    ${HEADER},"executions":[
    {"inputs":"000"},
    {"inputs":"000","crash":{"process":0,"round":1,"reaches":[]}}
    ]}
  `,
  invalid('format.schema', '3:27 #/executions/1/crashes', 'a single crash is not put into a list')`
    ${HEADER},"executions":[
    {"inputs":"000"},
    {"inputs":"000","crashes":{"process":0,"round":1,"reaches":[]}}
    ]}
  `,
  invalid('format.schema', '3:28 #/crashes/0', 'a crash is written as in a .chain file')`
    ${HEADER}}
    {"inputs":"000"}
    {"inputs":"000","crashes":["p0@1"]}
  `,
  invalid(
    'format.schema',
    '3:28 #/executions/1/crashes/0',
    'no process is reached, and the list is left out',
  )`
    ${HEADER},"executions":[
    {"inputs":"000"},
    {"inputs":"000","crashes":[{"process":0,"round":1}]}
    ]}
  `,
  invalid('format.schema', '3:72 #/crashes/0/lost', 'the lost messages are listed, too')`
    ${HEADER}}
    {"inputs":"000"}
    {"inputs":"000","crashes":[{"process":0,"round":1,"reaches":[1],"lost":[2]}]}
  `,
  invalid(
    'format.schema',
    '3:64 #/executions/1/crashes/0/reaches/1',
    'a receiver is written as in a .chain file',
  )`
    ${HEADER},"executions":[
    {"inputs":"000"},
    {"inputs":"000","crashes":[{"process":0,"round":1,"reaches":[1,"p2"]}]}
    ]}
  `,
  invalid('format.schema', '3:49 #/crashes/0/round', 'a crash is between two rounds')`
    ${HEADER}}
    {"inputs":"000"}
    {"inputs":"000","crashes":[{"process":0,"round":1.5,"reaches":[]}]}
  `,
  invalid(
    'format.version',
    '1:38 #/version',
    'the document is of a later version than this program',
  )`
    {"format":"sameview/chain","version":4,"model":{"n":3,"f":1,"rounds":1},"executions":["000"]}
  `,
  invalid(
    'format.version',
    '1:70 #/version',
    'the version shows only after executions that it may have changed',
  )`
    {"executions":["000"],"format":"sameview/chain","model":{},"version":4}
  `,
  invalid('format.version', '1:38 #/version', 'the stream is of a later version than this program')`
    {"format":"sameview/chain","version":4}
    {"start":"000"}
  `,
  invalid('format.schema', '1:38 #/version', 'the version is put into quotes')`
    {"format":"sameview/chain","version":"1","model":{"n":3,"f":1,"rounds":1},"executions":[]}
  `,

  // JSON and NDJSON: the same key twice
  invalid('format.duplicate-key', '1:28', 'a line was copied twice')`
    {"format":"sameview/chain","format":"sameview/chain","version":1,\
      "model":{"n":3,"f":1,"rounds":1},"executions":[]}
  `,
  invalid('format.duplicate-key', '4:1', 'two chains were merged by hand')`
    ${HEADER},"executions":[
    {"inputs":"000"}
    ],
    "executions":[
    {"inputs":"111"}
    ]}
  `,
  invalid('format.duplicate-key', '4:1', 'a second list of executions hides behind an escape')`
    ${HEADER},"executions":[
    {"inputs":"000"}
    ],
    "\\u0065xecutions":[
    {"inputs":"111"}
    ]}
  `,
  invalid('format.duplicate-key', '4:1', 'two lists of executions stand before the model')`
    {"executions":[
    {"inputs":"000"}
    ],
    "executions":[
    {"inputs":"111"}
    ],"format":"sameview/chain","version":1,"model":{"n":3,"f":1,"rounds":1}}
  `,
  invalid('format.duplicate-key', '2:1', 'the old model was left in')`
    ${HEADER},
    "model":{"n":4,"f":2,"rounds":2},"executions":[
    {"inputs":"000"}
    ]}
  `,
  invalid(
    'format.duplicate-key',
    '4:1',
    'another model stands behind the executions that were judged by the first',
  )`
    ${HEADER},"executions":[
    {"inputs":"000"}
    ],
    "model":{"n":1,"f":0,"rounds":0}}
  `,
  invalid('format.duplicate-key', '1:55', 'n was changed by writing it once more')`
    {"format":"sameview/chain","version":1,"model":{"n":3,"n":4,"f":1,"rounds":1}}
    {"inputs":"000"}
  `,
  invalid('format.duplicate-key', '2:17', 'the inputs are given twice')`
    ${HEADER},"executions":[
    {"inputs":"000","inputs":"111"}
    ]}
  `,
  invalid('format.duplicate-key', '3:29', 'a second witness hides behind an escape')`
    ${HEADER}}
    {"inputs":"000"}
    {"inputs":"000","witness":1,"w\\u0069tness":0}
  `,
  invalid('format.duplicate-key', '3:51', 'a crash has two rounds')`
    ${HEADER},"executions":[
    {"inputs":"000"},
    {"inputs":"000","crashes":[{"process":0,"round":1,"round":2,"reaches":[]}]}
    ]}
  `,
];
