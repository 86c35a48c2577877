//! Node ids, sets of them, and configurations.
use crate::NODE_MAX;
use std::fmt;
use std::ops::{BitAnd, BitOr, Sub};

/// Ids start at 1, and 0 means none.
pub type NodeId = u32;

/// A set of nodes: bit `i` is the node with id `i`. The operators `|`, `&` and `-` return the
/// union, the intersection and the difference.
#[derive(Clone, Copy, Default, PartialEq, Eq, Hash)]
#[repr(transparent)]
pub struct NodeSet(pub u64);

impl NodeSet {
    /// Returns true if the set has this node.
    pub fn contains(self, id: NodeId) -> bool {
        id as usize <= NODE_MAX && self.0 >> id & 1 == 1
    }

    /// Adds a node. Panics if the id is above [`NODE_MAX`].
    pub fn insert(&mut self, id: NodeId) {
        assert!(id as usize <= NODE_MAX, "node id {id} is above {NODE_MAX}");
        self.0 |= 1 << id;
    }

    /// Removes a node, if the set has it.
    pub fn remove(&mut self, id: NodeId) {
        if self.contains(id) {
            self.0 ^= 1 << id;
        }
    }

    /// Returns the number of nodes.
    pub fn len(self) -> usize {
        self.0.count_ones() as usize
    }

    /// Returns true if the set has no node.
    pub fn is_empty(self) -> bool {
        self.0 == 0
    }

    /// Returns the ids in ascending order.
    pub fn iter(self) -> impl Iterator<Item = NodeId> {
        (0..u64::BITS - self.0.leading_zeros()).filter(move |&id| self.contains(id))
    }
}

impl FromIterator<NodeId> for NodeSet {
    fn from_iter<I: IntoIterator<Item = NodeId>>(ids: I) -> Self {
        let mut set = Self::default();
        ids.into_iter().for_each(|id| set.insert(id));
        set
    }
}

impl BitOr for NodeSet {
    type Output = Self;

    fn bitor(self, other: Self) -> Self {
        Self(self.0 | other.0)
    }
}

impl BitAnd for NodeSet {
    type Output = Self;

    fn bitand(self, other: Self) -> Self {
        Self(self.0 & other.0)
    }
}

impl Sub for NodeSet {
    type Output = Self;

    fn sub(self, other: Self) -> Self {
        Self(self.0 & !other.0)
    }
}

impl fmt::Debug for NodeSet {
    fn fmt(&self, f: &mut fmt::Formatter) -> fmt::Result {
        f.debug_set().entries(self.iter()).finish()
    }
}

/// A configuration of the cluster.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
#[repr(C)]
pub struct Members {
    /// The voters; in a joint configuration, the new ones.
    pub voters: NodeSet,
    /// The old voters of a joint configuration.
    pub outgoing: NodeSet,
    /// The members that do not vote.
    pub learners: NodeSet,
}

impl Members {
    /// Returns the voters, old and new, and the learners.
    pub fn all(self) -> NodeSet {
        self.voters | self.outgoing | self.learners
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn sets_combine() {
        let (a, b) = (NodeSet::from_iter([1, 2]), NodeSet::from_iter([2, 63]));
        assert_eq!(format!("{:?}", [a | b, a & b, a - b]), "[{1, 2, 63}, {2}, {1}]");
        let members = Members { voters: a, outgoing: b, learners: NodeSet::from_iter([4]) };
        assert_eq!(format!("{:?}", members.all()), "{1, 2, 4, 63}");
    }
}
