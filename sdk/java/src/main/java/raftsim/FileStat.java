package raftsim;

/**
 * A description of a file or a directory.
 *
 * @param id equal for all names of a file, also after restarts; reused once the file is gone
 * @param size the size in bytes, which is 0 for a directory
 * @param links the number of its names
 * @param isDirectory whether it is a directory
 */
public record FileStat(long id, long size, long links, boolean isDirectory) {
    static FileStat of(JsonObject json) {
        return new FileStat(json.number("id"), json.number("size"), json.number("links"),
                json.flag("is_directory"));
    }
}
