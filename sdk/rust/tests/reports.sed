# Raises the template to level 3, with next indexes, recovery and options. The variable VARIANT selects a variant; see sdk/tests/lib.sh.
s/^struct Raft {/fn is_variant(name: \&str) -> bool { std::env::var("VARIANT").unwrap() == name }\n&/
s/Declaration::level(2)/Declaration::level(3)/
s/Extension::TimerResets/&, Extension::NextIndexes, Extension::Recovery/
s/^            last: self\.last(),/& match_index: self.by_id(|peer| peer.matched),/
s/^    fn entry(/    fn next_indexes(\&self) -> [u64; 64] { self.by_id(|peer| peer.next) }\n&/
s/^    fn status(/    fn is_recovering(\&self) -> bool { is_variant("recovering") }\n&/
s/^impl Raft {/&\n    fn by_id(\&self, index: fn(\&Progress) -> u64) -> [u64; 64] {\
        std::array::from_fn(|id| self.peers.get(\&(id as NodeId)).map_or(0, index))\
    }/
s/^            let is_behind = /            if accepted \&\& is_variant("next") { return progress.next = index; }\n&/
/= (Role::Follower, leader);/{n;s/self\.restart_election_timer();/if !is_variant("timer") { & }/}
s/^    const EXTENSIONS/    const OPTIONS: \&'static [raftsim::NodeOption] = \&[\
        raftsim::NodeOption { name: "first", values: \&[7, 8] },\
        raftsim::NodeOption { name: "limit", values: \&[0, 64, 4294967295] }];\n&/
s/^    fn start(.*/&\n        let limit = host.option(if is_variant("option") { "other" } else { "limit" });\
        host.log(format!("options {} {limit}", host.option("first")));/
