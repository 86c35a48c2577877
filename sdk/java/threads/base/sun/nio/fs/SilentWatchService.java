package sun.nio.fs;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.NotDirectoryException;
import java.nio.file.Path;
import java.nio.file.WatchEvent;
import java.nio.file.WatchKey;
import java.nio.file.WatchService;
import java.nio.file.attribute.BasicFileAttributes;
import jdk.internal.raftsim.Replaces;

/**
 * A watch service that reports nothing. Storage engines watch their directory for changes by other
 * processes, of which a node has none.
 */
public final class SilentWatchService extends AbstractWatchService {
    private SilentWatchService() {}

    @Replaces(in = "sun.nio.fs.LinuxFileSystem")
    public static WatchService newWatchService() {
        return new SilentWatchService();
    }

    @Override
    WatchKey register(Path directory, WatchEvent.Kind<?>[] events, WatchEvent.Modifier... modifiers)
            throws IOException {
        if (!Files.readAttributes(directory, BasicFileAttributes.class).isDirectory()) {
            throw new NotDirectoryException(directory.toString());
        }
        return new AbstractWatchKey(directory, this) {
            private boolean isCancelled;

            @Override
            public boolean isValid() {
                return !isCancelled && isOpen();
            }

            @Override
            public void cancel() {
                isCancelled = true;
            }
        };
    }

    @Override
    void implClose() {}
}
