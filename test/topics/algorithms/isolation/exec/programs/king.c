// Two-round phase king, for n > 4f. With an argument, it trusts that every vote is 0 or 1.
#include <stdio.h>

int main(int argc, char **argv) {
    (void)argv;
    int p = 0, n = 0, f = 0, value = 0, sure = 0;
    char line[80];
    puts(argc > 1 ? "sameview 1 byzantine" : "sameview 1");
    while (fgets(line, sizeof line, stdin)) {
        int round = 0, count = 0;
        if (sscanf(line, "reset %d %d %d %d", &p, &n, &f, &value) == 4) {
            sure = 0;
            printf("rounds %d\n", 2 * (f + 1));
            if (argc > 1) puts("byzantine 3 vote 9");
        } else {
            int ones = value, king = 0, from, vote;
            if (sscanf(line, "round %d %d", &round, &count) != 2) return 1;
            while (count-- > 0 && fgets(line, sizeof line, stdin)) {
                if (sscanf(line, "%d vote %d", &from, &vote) != 2) continue;
                ones += argc > 1 ? vote : vote == 1;
                if (from == round / 2 - 1) king = vote == 1;
            }
            if (round % 2) value = 2 * ones > n;
            else if (!sure && p != round / 2 - 1) value = king;
            sure = round % 2 && 2 * (value ? ones : n - ones) > n + 2 * f;
        }
        if (round % 2 == 0 || p == round / 2) printf("send all vote %d\n", value);
        printf("decide %d\nstate %d %d\nend\n", value, value, sure);
        fflush(stdout);
    }
    return 0;
}
