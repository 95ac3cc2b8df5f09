// The algorithms of twins.ts. Usage: twins coordinator|majority|early [state]
#include <stdio.h>
#include <string.h>

int main(int argc, char **argv) {
    int coordinator = !strcmp(argv[1], "coordinator"), early = !strcmp(argv[1], "early");
    int p = 0, n = 0, f = 0, value = 0, heard = 0;
    char command[8];
    puts(early ? "sameview 1 early" : "sameview 1");
    while (scanf("%7s", command) == 1) {
        int round = 0, done = 0;
        if (!strcmp(command, "reset")) {
            if (scanf("%d %d %d %d", &p, &n, &f, &value) != 4) return 1;
            heard = n;
            printf("rounds %d\n", f + 1);
        } else {
            int count, from, message, lead = 2 * value - 1;
            if (scanf("%d %d", &round, &count) != 2) return 1;
            for (int i = 0; i < count; i++) {
                if (scanf("%d %d", &from, &message) != 2) return 1;
                lead += 2 * message - 1;
                if (coordinator || (early && message < value)) value = message;
            }
            if (!coordinator && !early && lead != 0) value = lead > 0;
            done = count + 1 == heard || round > f;
            if (early) heard = count + 1;
        }
        if (!coordinator) printf("send all %d\n", value);
        else if (p == round)
            for (int to = p + 1; to < n; to++) printf("send %d %d\n", to, value);
        if (done || !early) printf("decide %d\n", value);
        if (argc > 2) printf("state %d %d\n", value, heard);
        puts("end");
        fflush(stdout);
    }
    return 0;
}
