//! Drives an `AsyncNode` on the host of `test_executor.rs`.
use super::{Node as Bench, ask, last_packet, ms, note, notes};
use crate::task::{Async, AsyncNode, Call, call, sleep, sync, try_call};
use crate::{
    Config, Declaration, Extension, Host, Members, Node, NodeId, NodeOption, NodeSet, Outcome,
    Role, Status,
};
use std::cell::Cell;

thread_local! {
    static ROLE: Cell<Role> = const { Cell::new(Role::Leader) };
    static INHERITED: Cell<Option<Members>> = const { Cell::new(None) };
}

type Event<'a> = &'a dyn Fn(&mut Async<Sample>);

struct Sample;

impl AsyncNode for Sample {
    const DECLARATION: Declaration = Declaration::level(2);
    const OPTIONS: &'static [NodeOption] = &[NodeOption { name: "limit", values: &[5, 1] }];

    async fn start(_: Host, _: Config) -> Self {
        Sample
    }
    async fn serve(&self, call: Call) {
        let request = call.request.clone();
        call.reply(&request, "", None);
    }
    async fn propose(&self, request: u64, command: Vec<u8>) -> Outcome {
        sync(|_| Ok(())).await.unwrap();
        note(format!("stored {request} {command:?}"));
        Outcome::Ok
    }
    async fn compact(&self) {
        note("compact");
    }
    async fn read(&self) -> Outcome {
        Outcome::Unknown
    }
    async fn open_session(&self, request: u64) -> Outcome {
        Outcome::Session(request + 1)
    }
    async fn change(&self, wanted: Members, is_joint: bool) {
        note(format!("change {:?} {is_joint}", wanted.voters));
        sleep(ms(5)).await;
    }
    async fn transfer(&self, target: NodeId) -> Outcome {
        Outcome::Refused { leader: target }
    }
    async fn disconnected_from(&self, peer: NodeId) {
        note(format!("disconnected from {peer}"));
    }
    async fn begin_shutdown(&self) {
        note("shutdown");
    }
    fn supervise(&self) -> Option<Members> {
        INHERITED.with(Cell::get)
    }
    fn status(&self) -> Status {
        Status { role: ROLE.with(Cell::get), leader: 3, ..Status::default() }
    }
}

/// Reports the outcomes of its changes.
struct Ending;

impl AsyncNode for Ending {
    const DECLARATION: Declaration = Declaration::level(2);
    const EXTENSIONS: &'static [Extension] = &[Extension::EndsChanges];
    const FIRST_INDEX: u64 = 1 << 40;

    async fn start(_: Host, _: Config) -> Self {
        Ending
    }
    async fn serve(&self, _: Call) {}
    async fn propose(&self, _: u64, _: Vec<u8>) -> Outcome {
        Outcome::Unknown
    }
    async fn change_with_outcome(&self, _: Members, _: bool) -> Outcome {
        Outcome::Ok
    }
    fn status(&self) -> Status {
        Status { role: Role::Leader, ..Status::default() }
    }
}

fn start() -> (Bench, Async<Sample>) {
    let bench = Bench::new(1);
    let node = Node::start(bench.host.clone(), &bench.config);
    (bench, node)
}

fn only(voter: NodeId) -> Members {
    Members { voters: NodeSet::from_iter([voter]), ..Members::default() }
}

#[test]
fn the_options_are_exported() {
    let exported = crate::implementation::<Async<Sample>>();
    assert_eq!(exported.capabilities, crate::ffi::HAS_OPTIONS);
    let [option, unused, ..] = exported.options;
    assert_eq!((&option.name[..6], option.count, unused.count), (&b"limit\0"[..], 2, 0));
    assert_eq!(option.values[..2], [5, 1]);
}

#[test]
fn a_request_ends_with_the_outcome_of_its_task() {
    let (_bench, mut node) = start();
    node.propose(1, &[7]);
    node.read(2);
    node.open_session(3);
    node.transfer(4, 2);
    node.compact();
    assert_eq!(notes(), "2 unknown 0, 3 ok 4, 4 refused 2, compact");
    node.synced(1);
    assert_eq!(notes(), "stored 1 [7], 1 ok 0");
}

#[test]
fn a_declared_change_ends_with_its_outcome() {
    let bench = Bench::new(1);
    let mut node: Async<Ending> = Node::start(bench.host.clone(), &bench.config);
    node.change(1, only(1), false);
    assert_eq!(notes(), "1 ok 0");
    assert_eq!(crate::implementation::<Async<Ending>>().first_index, 1 << 40);
}

#[test]
fn a_disconnect_fails_only_the_fallible_calls_to_that_peer() {
    let (_bench, mut node) = start();
    for peer in [2, 3] {
        node.tasks.start(async move {
            note(format!("{peer} {:?}", try_call(peer, b"", "", None).await))
        });
    }
    node.tasks.start(async { note(format!("{:?}", call(2, b"", "", None).await)) });
    node.disconnected_from(2);
    node.begin_shutdown();
    assert_eq!(notes(), "send 2, send 3, send 2, 2 None, disconnected from 2, shutdown");
}

#[test]
fn a_call_is_served() {
    let (bench, mut node) = start();
    bench.at(0).start(async { drop(crate::task::call(1, b"ping", "", None)) });
    node.receive(2, &last_packet());
    assert_eq!(notes(), "send 1, send 2");
    assert!(last_packet().ends_with(b"ping"));
}

#[test]
fn a_leader_runs_one_change_at_a_time() {
    let (bench, mut node) = start();
    node.change(1, only(1), true);
    node.change(2, only(2), true);
    assert_eq!(notes(), "change {1} true, timer 5, 2 refused 3");
    bench.at(5);
    node.timer(0);
    ROLE.with(|role| role.set(Role::Follower));
    node.change(3, only(3), false);
    ROLE.with(|role| role.set(Role::Leader));
    node.change(4, only(4), false);
    assert_eq!(notes(), "no timer, 3 refused 3, change {4} false, timer 5");
}

#[test]
fn supervision_follows_each_event() {
    let reply = ask(&Bench::new(2), 0);
    INHERITED.with(|members| members.set(Some(only(1))));
    let events: [Event; 5] = [
        &|node| node.receive(2, &reply),
        &|node| node.timer(0),
        &|node| node.synced(1),
        &|node| node.compact(),
        &|node| node.read(1),
    ];
    for event in events {
        let (_bench, mut node) = start();
        event(&mut node);
        assert!(notes().ends_with("change {1} false, timer 5"));
        event(&mut node);
        assert!(!notes().contains("change"));
    }
}
