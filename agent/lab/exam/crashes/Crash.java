import java.io.IOException;
import java.net.Socket;
import java.util.ArrayList;
import java.util.List;

/** Fails in the way that its argument names. With "heap", it holds 40 MiB and sleeps. */
public final class Crash {
    private static final List<byte[]> CACHE = new ArrayList<>();

    public static void main(String[] arguments) throws InterruptedException {
        System.out.println("INFO Starting");
        if (arguments[0].equals("connect")) {
            createBean(40);
        }
        while (CACHE.size() < 640) {
            CACHE.add(new byte[64 << 10]);
        }
        Thread.sleep(Long.MAX_VALUE);
    }

    /** Wraps the cause several times, as frameworks do. */
    private static void createBean(int depth) {
        try {
            if (depth == 0) {
                new Socket("127.0.0.1", 1).close();
            } else {
                createBean(depth - 1);
            }
        } catch (IOException e) {
            throw new IllegalStateException("Unable to open the pool", e);
        } catch (IllegalStateException e) {
            throw depth % 10 == 0 ? new IllegalStateException("Error creating bean " + (char) ('a' + depth / 10), e) : e;
        }
    }
}
