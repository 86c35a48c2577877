package sun.nio.fs;

import java.nio.file.DirectoryStream;
import java.nio.file.Path;
import java.util.Iterator;
import java.util.List;

/** A listing that has only one iterator, which ends when the listing is closed. */
final class ListedDirectory implements DirectoryStream<Path> {
    private final List<Path> paths;
    private boolean hasIterator;
    private boolean isClosed;

    ListedDirectory(List<Path> paths) {
        this.paths = paths;
    }

    @Override
    public Iterator<Path> iterator() {
        if (isClosed || hasIterator) {
            throw new IllegalStateException(
                    isClosed ? "Directory stream is closed" : "Iterator already obtained");
        }
        hasIterator = true;
        return paths.stream().filter(_ -> !isClosed).iterator();
    }

    @Override
    public void close() {
        isClosed = true;
    }
}
