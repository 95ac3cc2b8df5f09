// Test it: cc floodset.c -o floodset && sameview refute --exec ./floodset -n 4 -f 2
//
// FloodSet: every process sends all the values it has seen, and decides the smallest after f + 1
// rounds. Processes are numbered from 0, and rounds from 1. The program plays one process at a
// time. Standard output is reserved for the protocol, so use stderr for debugging.

#include <stdio.h>
#include <string.h>

struct process {
    int p, n, f;   // This is process p of n. Up to f processes may fail.
    unsigned seen; // Bit v is set if the process has seen the value v.
};

// Prints the next round's messages and the current decision. Round 0 is the start.
static void answer(const struct process *self, int round) {
    int smallest = 0;
    while (!(self->seen >> smallest & 1)) smallest++;
    if (round == 0) printf("rounds %d\n", self->f + 1); // Try f to see a counterexample.
    printf("send all %u\n", self->seen);                // Or "send TO MESSAGE" for one receiver.
    printf("decide %d\n", smallest);                    // Only the last round's decision counts.
    // For a faster search, also print every field that affects later answers:
    // printf("state %u\n", self->seen);
    puts("end");
    fflush(stdout);
}

int main(void) {
    struct process self = {0};
    char command[8];
    puts("sameview 1");
    while (scanf("%7s", command) == 1) {
        int round = 0;
        if (strcmp(command, "reset") == 0) { // reset P N F INPUT
            int p, n, f, input;
            if (scanf("%d %d %d %d", &p, &n, &f, &input) != 4) return 1;
            self = (struct process){.p = p, .n = n, .f = f, .seen = 1u << input};
        } else { // round K COUNT, followed by COUNT lines FROM MESSAGE
            int count, from;
            unsigned message;
            if (scanf("%d %d", &round, &count) != 2) return 1;
            while (count-- > 0) {
                if (scanf("%d %u", &from, &message) != 2) return 1;
                self.seen |= message;
            }
        }
        answer(&self, round);
    }
    return 0;
}
