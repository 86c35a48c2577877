//! A node whose events are `async` functions. Each request and each incoming call is one task.
use super::{Call, Executor};
use crate::{
    Config, Declaration, Entry, Extension, Host, Members, NODE_MAX, Node, NodeId, NodeOption,
    Outcome, Role, Status,
};
use std::cell::Cell;
use std::future::Future;
use std::rc::Rc;

/// A [`Node`] that is written with `async`. Export it as [`Async<Type>`](Async), and declare
/// [`Variation::Tasks`](crate::Variation::Tasks).
///
/// The methods are those of [`Node`], and a request ends with the outcome that its method returns.
///
/// ```
/// use raftsim::task::{self, Async, AsyncNode, Call};
/// use raftsim::{Config, Declaration, Host, Outcome, Variation};
/// use std::time::Duration;
///
/// /// Asks node 1 for the leader, and refuses each command with its answer.
/// struct Relay;
///
/// impl AsyncNode for Relay {
///     const DECLARATION: Declaration =
///         Declaration { variations: &[Variation::Tasks], ..Declaration::level(0) };
///
///     async fn start(_: Host, _: Config) -> Self {
///         Relay
///     }
///     async fn serve(&self, call: Call) {
///         call.reply(&[1], "leader-reply", None);
///     }
///     async fn propose(&self, _: u64, _: Vec<u8>) -> Outcome {
///         let answer = task::call(1, b"", "leader", None);
///         let answer = task::timeout(Duration::from_millis(50), answer).await;
///         Outcome::Refused { leader: answer.map_or(0, |bytes| bytes[0].into()) }
///     }
/// }
///
/// raftsim::export!(Async<Relay>);
/// ```
#[allow(async_fn_in_trait, unused_variables)] // The futures need not be `Send`.
pub trait AsyncNode: Sized + 'static {
    /// See [`Node::DECLARATION`].
    const DECLARATION: Declaration;
    /// See [`Node::EXTENSIONS`].
    const EXTENSIONS: &'static [Extension] = &[];
    /// See [`Node::OPTIONS`].
    const OPTIONS: &'static [NodeOption] = &[];
    /// See [`Node::FIRST_INDEX`].
    const FIRST_INDEX: u64 = 1;

    /// See [`Node::start`]. Like [`Executor::block_on`], it cannot wait for a later event.
    async fn start(host: Host, config: Config) -> Self;
    /// Answers a [`call`](super::call) of another node.
    async fn serve(&self, call: Call);
    /// See [`Node::propose`].
    async fn propose(&self, request: u64, command: Vec<u8>) -> Outcome;

    /// See [`Node::status`].
    fn status(&self) -> Status {
        unimplemented!("the declared level needs AsyncNode::status")
    }
    /// See [`Node::entry`].
    fn entry(&self, index: u64) -> Entry {
        unimplemented!("the declared level needs AsyncNode::entry")
    }
    /// See [`Node::next_indexes`].
    fn next_indexes(&self) -> [u64; NODE_MAX + 1] {
        unimplemented!("Extension::NextIndexes needs AsyncNode::next_indexes")
    }
    /// See [`Node::is_recovering`].
    fn is_recovering(&self) -> bool {
        unimplemented!("Extension::Recovery needs AsyncNode::is_recovering")
    }
    /// See [`Node::compact`].
    async fn compact(&self) {}
    /// See [`Node::read`].
    async fn read(&self) -> Outcome {
        unimplemented!("Capability::Reads needs AsyncNode::read")
    }
    /// See [`Node::open_session`].
    async fn open_session(&self, request: u64) -> Outcome {
        unimplemented!("Capability::Sessions needs AsyncNode::open_session")
    }
    /// Carries out a membership change. It starts only on a leader on which no other one is
    /// running; otherwise the request is refused. Tasks can overtake each other, so an old change
    /// could otherwise undo a newer one.
    async fn change(&self, wanted: Members, is_joint: bool) {
        unimplemented!("Capability::Membership needs AsyncNode::change")
    }
    /// Replaces [`change`](Self::change) for a node that declares [`Extension::EndsChanges`].
    async fn change_with_outcome(&self, wanted: Members, is_joint: bool) -> Outcome {
        unimplemented!("Extension::EndsChanges needs AsyncNode::change_with_outcome")
    }
    /// See [`Node::transfer`].
    async fn transfer(&self, target: NodeId) -> Outcome {
        unimplemented!("Capability::Transfers needs AsyncNode::transfer")
    }
    /// See [`Node::disconnected_from`]. Each [`try_call`](super::try_call) to the peer has failed by
    /// then, which is enough for many nodes.
    async fn disconnected_from(&self, peer: NodeId) {}
    /// See [`Node::begin_shutdown`].
    async fn begin_shutdown(&self) {
        unimplemented!("Extension::Shutdowns needs AsyncNode::begin_shutdown")
    }
    /// Does what a library leaves to its server. It is called outside any task, after each event
    /// but the start. It may return a configuration for [`change`](Self::change), for example to
    /// leave a joint configuration that the node has inherited.
    fn supervise(&self) -> Option<Members> {
        None
    }
    /// See [`Node::stacks`].
    fn stacks(&self) -> String {
        String::new()
    }
}

/// The [`Node`] that runs an [`AsyncNode`] on an [`Executor`].
pub struct Async<N> {
    pub(super) tasks: Executor,
    node: Rc<N>,
    is_changing: Rc<Cell<bool>>,
}

impl<N: AsyncNode> Node for Async<N> {
    const DECLARATION: Declaration = N::DECLARATION;
    const EXTENSIONS: &'static [Extension] = N::EXTENSIONS;
    const OPTIONS: &'static [NodeOption] = N::OPTIONS;
    const FIRST_INDEX: u64 = N::FIRST_INDEX;

    fn start(host: Host, config: &Config) -> Self {
        let tasks = Executor::new(&host, config);
        let node = Rc::new(tasks.block_on(N::start(host, config.clone())));
        Self { tasks, node, is_changing: Rc::default() }
    }

    fn receive(&mut self, from: NodeId, packet: &[u8]) {
        let node = self.node.clone();
        self.tasks.receive(from, packet, |call| async move { node.serve(call).await });
        self.supervise();
    }

    fn timer(&mut self, _: u64) {
        self.tasks.run();
        self.supervise();
    }

    fn propose(&mut self, request: u64, command: &[u8]) {
        let (node, command) = (self.node.clone(), command.to_vec());
        self.answer(request, async move { node.propose(request, command).await });
    }

    fn status(&self) -> Status {
        self.node.status()
    }

    fn entry(&self, index: u64) -> Entry {
        self.node.entry(index)
    }

    fn next_indexes(&self) -> [u64; NODE_MAX + 1] {
        self.node.next_indexes()
    }

    fn is_recovering(&self) -> bool {
        self.node.is_recovering()
    }

    fn synced(&mut self, token: u64) {
        self.tasks.synced(token);
        self.supervise();
    }

    fn compact(&mut self) {
        let node = self.node.clone();
        self.tasks.start(async move { node.compact().await });
        self.supervise();
    }

    fn read(&mut self, request: u64) {
        let node = self.node.clone();
        self.answer(request, async move { node.read().await });
    }

    fn open_session(&mut self, request: u64) {
        let node = self.node.clone();
        self.answer(request, async move { node.open_session(request).await });
    }

    fn change(&mut self, request: u64, wanted: Members, is_joint: bool) {
        if !self.start_change(Some(request), wanted, is_joint) {
            self.tasks.0.host.reply(request, Outcome::Refused { leader: self.status().leader });
        }
        self.supervise();
    }

    fn transfer(&mut self, request: u64, target: NodeId) {
        let node = self.node.clone();
        self.answer(request, async move { node.transfer(target).await });
    }

    fn disconnected_from(&mut self, peer: NodeId) {
        let node = self.node.clone();
        self.tasks.fail_calls(peer);
        self.tasks.start(async move { node.disconnected_from(peer).await });
        self.supervise();
    }

    fn begin_shutdown(&mut self) {
        let node = self.node.clone();
        self.tasks.start(async move { node.begin_shutdown().await });
        self.supervise();
    }

    fn stacks(&self) -> String {
        self.node.stacks()
    }
}

impl<N: AsyncNode> Async<N> {
    fn answer(&self, request: u64, outcome: impl Future<Output = Outcome> + 'static) {
        let host = self.tasks.0.host.clone();
        self.tasks.start(async move { host.reply(request, outcome.await) });
        self.supervise();
    }

    fn supervise(&self) {
        if let Some(wanted) = self.node.supervise() {
            self.start_change(None, wanted, false);
        }
    }

    /// Returns false if the change cannot start now.
    fn start_change(&self, request: Option<u64>, wanted: Members, is_joint: bool) -> bool {
        if self.status().role != Role::Leader || self.is_changing.replace(true) {
            return false;
        }
        let (node, is_changing) = (self.node.clone(), self.is_changing.clone());
        let host = self.tasks.0.host.clone();
        self.tasks.start(async move {
            if N::EXTENSIONS.contains(&Extension::EndsChanges) {
                let outcome = node.change_with_outcome(wanted, is_joint).await;
                if let Some(request) = request {
                    host.reply(request, outcome);
                }
            } else {
                node.change(wanted, is_joint).await;
            }
            is_changing.set(false);
        });
        true
    }
}
