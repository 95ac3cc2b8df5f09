/*
 * Phase king with Byzantine processes, in R / (F + 1) rounds per phase: two for N > 4F, three for
 * N > 3F. One Promela process simulates all processes. Correct processes broadcast, so a receiver
 * only needs the totals, to which each Byzantine process adds a 0, a 1 or nothing.
 * The assertion checks agreement and validity.
 */
#define NONE 2
#define PER_PHASE (R / (F + 1))

bool byzantine[N], value[N], firm[N], input[2];
byte proposal[N];
byte faulty, phase, p, q, total[2], heard[2];

/* Counts the correct processes' messages. */
inline broadcast(message) {
  for (p : 0 .. N - 1) { if :: !byzantine[p] && message != NONE -> total[message]++ :: else fi }
}

/* Adds the Byzantine processes' messages for one receiver. */
inline receive() {
  heard[0] = total[0]; heard[1] = total[1];
  for (q : 1 .. faulty) { if :: heard[0]++ :: heard[1]++ :: true fi }
}

inline clear() { heard[0] = 0; heard[1] = 0; q = 0 }

active proctype System() {
  atomic {
    for (p : 0 .. N - 1) {
      if
      :: faulty < F -> faulty++; byzantine[p] = 1
      :: input[0] = 1
      :: input[1] = 1; value[p] = 1
      fi
    }
  }
  for (phase : 0 .. F) {
    atomic { broadcast(value[p]); p = 0 }
    do
    :: atomic { p < N ->
         if
         :: byzantine[p]
         :: else ->
           receive();
#if PER_PHASE == 2
           value[p] = (2 * heard[1] > N);
           firm[p] = (2 * heard[value[p]] > N + 2 * F);
#else
           proposal[p] = (heard[0] >= N - F -> 0 : (heard[1] >= N - F -> 1 : NONE));
#endif
           clear()
         fi;
         p++ }
    :: atomic { else -> total[0] = 0; total[1] = 0; break }
    od;
#if PER_PHASE == 3
    atomic { broadcast(proposal[p]); for (p : 0 .. N - 1) { proposal[p] = 0 }; p = 0 }
    do
    :: atomic { p < N ->
         if
         :: byzantine[p]
         :: else ->
           receive();
           value[p] = (heard[0] > F -> 0 : (heard[1] > F -> 1 : value[p]));
           firm[p] = (heard[value[p]] >= N - F);
           clear()
         fi;
         p++ }
    :: atomic { else -> total[0] = 0; total[1] = 0; break }
    od;
#endif
    atomic {
      for (p : 0 .. N - 1) {
        if
        :: byzantine[p] || firm[p]
        :: else ->
          if
          :: byzantine[phase] -> value[p] = 0
          :: byzantine[phase] -> value[p] = 1
          :: else -> value[p] = value[phase]
          fi
        fi;
        firm[p] = 0
      }
    }
  }
  atomic {
    broadcast(value[p]);
    assert((total[0] == 0 && input[1]) || (total[1] == 0 && input[0]))
  }
}
