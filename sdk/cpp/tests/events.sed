# Starts the log of the template at 2^52, and adds the events disconnected and shutdown; see sdk/tests/lib.sh.
s/^class Raft : public raftsim::Node/&, public raftsim::DisconnectHandler, public raftsim::ShutdownHandler/
s/d\.capabilities = /d.variations = HOST_FIRST_INDEX;\n        d.first_index = 1ULL << 52;\n        &HOST_DISCONNECTS | HOST_SHUTDOWNS | /
s/^    explicit Raft(.*/&\n        base_ = commit_ = raftsim_host.first_index - 1;/
s/^    void receive(/    void disconnected_from(uint32_t peer) override { host_.log("has lost n", peer); }\
    void begin_shutdown() override { host_.exit(); }\n&/
