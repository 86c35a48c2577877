import com.github.benmanes.caffeine.cache.Caffeine;
import net.jpountz.lz4.LZ4Factory;
import org.slf4j.Logger;

/** Libraries that try native code, use a handle of a static field, or have a version. */
final class LibraryProbes {
    private LibraryProbes() {}

    static Object compressor() {
        return LZ4Factory.fastestInstance();
    }

    static Object cache() {
        return Caffeine.newBuilder().maximumSize(1).build().get("key", key -> "value");
    }

    static Object version() {
        return Logger.class.getPackage().getImplementationVersion();
    }
}
