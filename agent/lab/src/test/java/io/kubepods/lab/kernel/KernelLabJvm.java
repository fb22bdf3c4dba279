package io.kubepods.lab.kernel;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;

/** A program for the kernel lab: holds 200 MiB and produces garbage. Creates a file when it has started. */
final class KernelLabJvm {
    private static final int MEBIBYTE = 1 << 20;

    private KernelLabJvm() {}

    public static void main(String[] args) throws IOException, InterruptedException {
        List<byte[]> held = new ArrayList<>();
        for (int i = 0; i < 200; i++) {
            held.add(new byte[MEBIBYTE]);
        }
        long sum = 0;
        Files.createFile(Path.of(args[0]));
        while (sum >= 0) {
            byte[] garbage = new byte[MEBIBYTE / 2];
            garbage[held.size()] = 1;
            sum += garbage[held.size()];
            Thread.sleep(100);
        }
    }
}
