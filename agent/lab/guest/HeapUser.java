import java.io.File;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;

/** A program for runtimes.sh: {@code heap} and {@code direct} leak once the file "leak" exists,
 * {@code churn MIB} keeps so much and makes garbage, {@code idle} sleeps. */
class HeapUser {
    private static final List<Object> kept = new ArrayList<>();
    private static volatile Object garbage;

    public static void main(String[] arguments) throws InterruptedException {
        switch (arguments[0]) {
            case "heap", "direct" -> {
                while (!new File("leak").exists()) {
                    Thread.sleep(500);
                }
                while (true) {
                    kept.add(arguments[0].equals("heap") ? new byte[1 << 18] : ByteBuffer.allocateDirect(1 << 18));
                }
            }
            case "churn" -> {
                for (long i = 0; i < Long.parseLong(arguments[1]) << 14; i++) {
                    kept.add(new byte[44]);
                }
                while (true) {
                    garbage = new byte[100];
                }
            }
            default -> Thread.sleep(Long.MAX_VALUE);
        }
    }
}
