package adapter;

import com.alipay.sofa.jraft.conf.ConfigurationEntry;
import com.alipay.sofa.jraft.core.BallotBox;
import com.alipay.sofa.jraft.core.NodeImpl;
import com.alipay.sofa.jraft.entity.EnumOutter.EntryType;
import com.alipay.sofa.jraft.entity.LogEntry;
import com.alipay.sofa.jraft.entity.LogId;
import com.alipay.sofa.jraft.entity.PeerId;
import com.alipay.sofa.jraft.storage.LogManager;
import java.lang.reflect.Field;
import java.util.HashMap;
import java.util.Map;
import java.util.concurrent.locks.ReentrantReadWriteLock;
import raftsim.Entry;
import raftsim.Members;
import raftsim.Role;
import raftsim.Status;

/** Reports the state of a node, most of which is in private fields. */
final class View {
    private final NodeImpl node;
    private final Map<String, Field> fields = new HashMap<>();
    private final LogManager log;
    private final BallotBox ballots;
    private final Object snapshots;
    private ConfigurationEntry membersSource;
    private Members members;

    View(NodeImpl node) throws ReflectiveOperationException {
        this.node = node;
        log = get(node, "logManager");
        ballots = get(node, "ballotBox");
        snapshots = get(node, "snapshotExecutor");
    }

    @SuppressWarnings("unchecked")
    private <T> T get(Object owner, String name) throws ReflectiveOperationException {
        if (!fields.containsKey(name)) {
            fields.put(name, owner.getClass().getDeclaredField(name));
            fields.get(name).setAccessible(true);
        }
        return (T) fields.get(name).get(owner);
    }

    /** Returns null to defer the status. */
    Status status() throws ReflectiveOperationException {
        PeerId leader = node.getLeaderId(); // This call takes the node's lock.
        // A snapshot replaces the state machine, the log and the members under no one lock.
        // During a change of the log, the search for an entry could fail, which stops the node.
        if (this.<Boolean>get(snapshots, "loadingSnapshot")
                || this.<ReentrantReadWriteLock>get(log, "lock").isWriteLocked()) {
            return null;
        }
        Role role = switch (node.getNodeState()) {
            case STATE_LEADER, STATE_TRANSFERRING -> Role.LEADER;
            case STATE_CANDIDATE -> Role.CANDIDATE;
            default -> Role.FOLLOWER; // The library has no role for a pre-candidate.
        };
        long last = log.getLastLogIndex();
        LogId base = get(log, "lastSnapshotId");
        return new Status().role(role).term(get(node, "currTerm"))
                .vote(Peers.id(get(node, "votedId"))).leader(Peers.id(leader))
                .commit(Math.max(base.getIndex(), ballots.getLastCommittedIndex()))
                .base(base.getIndex(), base.getTerm()).last(last).members(members());
    }

    Members members() throws ReflectiveOperationException {
        ConfigurationEntry current = get(node, "conf");
        if (membersSource != current) {
            members = Peers.members(current.getConf().getPeers(), current.getOldConf().getPeers(),
                    current.getConf().getLearners());
            membersSource = current;
        }
        return members;
    }

    Entry entry(long index) {
        LogEntry entry = log.getEntry(index);
        long term = entry.getId().getTerm();
        return entry.getType() == EntryType.ENTRY_TYPE_CONFIGURATION
                ? new Entry(term, 0,
                        Peers.members(entry.getPeers(), entry.getOldPeers(), entry.getLearners()))
                : Entry.of(term, Machine.bytes(entry.getData()));
    }
}
