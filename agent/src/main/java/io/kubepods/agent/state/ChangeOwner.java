package io.kubepods.agent.state;

import java.io.IOException;
import java.nio.file.DirectoryStream;
import java.nio.file.FileSystemException;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;

/** {@code ChangeOwner DIRECTORY UID} gives the state's directory and its files to the agent's user. The chart's init container runs it, because the image has no chown. */
public final class ChangeOwner {
    private ChangeOwner() {}

    public static void main(String[] arguments) {
        try {
            change(Path.of(arguments[0]), Integer.parseInt(arguments[1]));
        } catch (IOException e) {
            // Java has no errno. The image has no locale that would translate the text.
            if (e instanceof FileSystemException failed && "Read-only file system".equals(failed.getReason())) {
                System.err.println(
                        arguments[0] + " is read-only, so the agent cannot save its state. Check the node's disk.");
                return;
            }
            System.err.println("Cannot give " + arguments[0] + " to user " + arguments[1] + " (" + e
                    + "). Check state.hostPath, or turn off state.prepareHostPath.");
            System.exit(1);
        }
    }

    /** Changes only the agent's own files, in case the directory has others. It follows no link, because an unprivileged agent can write there. */
    private static void change(Path directory, int uid) throws IOException {
        if (Files.isReadable(directory)) {
            try (DirectoryStream<Path> files = Files.newDirectoryStream(directory, "state.json*")) {
                for (Path file : files) {
                    Files.setAttribute(file, "unix:uid", uid, LinkOption.NOFOLLOW_LINKS);
                }
            }
        }
        Files.setAttribute(directory, "unix:uid", uid);
    }
}
