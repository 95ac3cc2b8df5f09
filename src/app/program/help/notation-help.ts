/** The text of `sameview help notation`. It fits a terminal of 80 columns and 24 lines. */
export const NOTATION_HELP = `\
An execution is one input digit per process, p0 first, followed by its failures.
Quote it on the command line, as in: sameview draw '0110 p0@1-p3'
":" lists who gets the message and "-" who misses it, so they are opposites.
  0110         p1 and p2 have input 1, and no process fails
  p0@2         p0 crashes in round 2, and no process receives its last message
  p0@2:p3      p0 crashes in round 2, and only p3 receives its message
  p0@2-p3      p0 crashes in round 2, and only p3 misses its message
  p0@2-        p0 crashes in round 2 after sending to every process
Other kinds of failure (select them with --failures):
  p0!2-p1,p3   send omission: p0 does not send its round-2 message to p1 or p3
  p0?2-p3      receive omission: p0 does not receive p3's round-2 message
  p0/2-p3      message loss: the network loses p0's round-2 message to p3
  p0*2:p1=0,p3=nothing   Byzantine: in round 2, p0 sends 0 to p1, nothing to p3
  p0*2=[0,1]             Byzantine: in round 2, p0 sends [0,1] to every process
A chain file has a header, the model, and the executions:
  sameview/chain 1
  n=3 f=1 rounds=1
  000                # a comment
  ~p1 000 p0@1-p2    # p1 has the same view as in the previous execution
  ~ 000 p0@1         # the witness is optional
  ≈ 100 = α^1        # a ≈ whose links are stated nowhere makes it a sketch
α^i has no failures, and input 1 for the first i processes. In α_j^i, p_i misses
the j highest others; β_j^i also gives it input 1. Chain files accept the names.
Define your own with C_k := 1^k 0^{n-k}, and state links as in α_j^i ~ α_{j+1}^i
`;
