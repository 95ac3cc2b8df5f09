// The algorithms of twins.ts. Usage: java Twins coordinator|majority|early [state]
import java.util.Scanner;

class Twins {
    public static void main(String[] args) {
        boolean coordinator = args[0].equals("coordinator"), early = args[0].equals("early");
        int p = 0, n = 0, f = 0, value = 0, heard = 0;
        Scanner in = new Scanner(System.in);
        System.out.println(early ? "sameview 1 early" : "sameview 1");
        while (in.hasNext()) {
            int round = 0;
            boolean done = false;
            if (in.next().equals("reset")) {
                p = in.nextInt();
                heard = n = in.nextInt();
                f = in.nextInt();
                value = in.nextInt();
                System.out.println("rounds " + (f + 1));
            } else {
                round = in.nextInt();
                int count = in.nextInt(), lead = 2 * value - 1;
                for (int i = 0; i < count; i++) {
                    in.nextInt();
                    int message = in.nextInt();
                    lead += 2 * message - 1;
                    if (coordinator || (early && message < value)) value = message;
                }
                if (!coordinator && !early && lead != 0) value = lead > 0 ? 1 : 0;
                done = count + 1 == heard || round > f;
                if (early) heard = count + 1;
            }
            if (!coordinator) System.out.println("send all " + value);
            else if (p == round)
                for (int to = p + 1; to < n; to++) System.out.println("send " + to + " " + value);
            if (done || !early) System.out.println("decide " + value);
            if (args.length > 1) System.out.println("state " + value + " " + heard);
            System.out.println("end");
            System.out.flush();
        }
    }
}
