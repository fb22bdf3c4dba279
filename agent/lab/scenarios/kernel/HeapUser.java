import java.io.File;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;

/** A program for runtimes.sh, in Java 8: {@code heap} and {@code direct} leak once the file "leak" exists,
 * {@code keep MIB} keeps so much, {@code churn MIB} also makes garbage, {@code launch COMMAND} starts a child, {@code idle} sleeps. */
class HeapUser {
    private static final List<Object> kept = new ArrayList<>();
    private static volatile Object garbage;

    public static void main(String[] arguments) throws Exception {
        String task = arguments[0];
        if (task.equals("heap") || task.equals("direct")) {
            while (!new File("leak").exists()) {
                Thread.sleep(500);
            }
            while (true) {
                kept.add(task.equals("heap") ? new byte[1 << 18] : ByteBuffer.allocateDirect(1 << 18));
            }
        } else if (task.equals("churn")) {
            for (long i = 0; i < Long.parseLong(arguments[1]) << 14; i++) {
                kept.add(new byte[44]);
            }
            while (true) {
                garbage = new byte[100];
            }
        } else if (task.equals("keep")) {
            while (kept.size() < 4 * Integer.parseInt(arguments[1])) {
                kept.add(new byte[1 << 18]);
            }
        } else if (task.equals("launch")) {
            new ProcessBuilder(Arrays.copyOfRange(arguments, 1, arguments.length)).inheritIO().start();
        }
        System.out.println("idle");
        Thread.sleep(Long.MAX_VALUE);
    }
}
