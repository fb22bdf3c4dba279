package io.kubepods.agent.state;

import java.io.IOException;
import java.nio.file.DirectoryStream;
import java.nio.file.FileSystemException;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;

/** {@code ChangeOwner DIRECTORY UID} gives the state's directory and its files to the agent's user. The chart's init container runs it, because the image has no chown. */
public final class ChangeOwner {
    private ChangeOwner() {}

    public static void main(String[] arguments) {
        try {
            changeOwner(Path.of(arguments[0]), Integer.parseInt(arguments[1]));
        } catch (NoSuchFileException e) {
            System.err.println(
                    e.getFile() + " does not exist. Check state.hostPath, or turn off state.prepareHostPath.");
            System.exit(1);
        } catch (IOException e) {
            // Exits with 0, because an agent without a saved state is better than none.
            System.err.println(warning(arguments[0], arguments[1], e));
        }
    }

    private static String warning(String directory, String uid, IOException e) {
        // Java has no errno. The image has no locale that would translate the text.
        if (e instanceof FileSystemException failed && "Read-only file system".equals(failed.getReason())) {
            return directory + " is read-only, so the agent cannot save its state. Check the node's disk.";
        }
        return "Cannot give " + directory + " to user " + uid + " (" + e + "), so the agent cannot save its state."
                + " If the node has SELinux, give state.hostPath the type container_file_t.";
    }

    /** Changes only the agent's own files, in case the directory has others. It follows no link, because an unprivileged agent can write there. */
    private static void changeOwner(Path directory, int uid) throws IOException {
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
