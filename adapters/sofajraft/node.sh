#!/bin/sh
# The program for `raftsim run --node`; build.sh puts its code into a directory beside it.
#
# All nodes share the static fields of Protocol Buffers, of the generated messages, and of the table of their parsers. Otherwise each
# start would initialize them again.
cd "$(realpath "$0").d" || exit
jraft=com.alipay.sofa.jraft
shared=com.google.protobuf,$jraft.rpc.ProtobufMsgFactory,$jraft.rpc.RpcRequests,$jraft.rpc.CliRequests,$jraft.entity.EnumOutter
shared=$shared,$jraft.entity.RaftOutter,$jraft.entity.LocalFileMetaOutter,$jraft.entity.LocalStorageOutter,$jraft.entity.codec.v2.LogOutter
exec sdk/threads/java.sh "-Draftsim.shared=$shared" -cp 'checkout:*' adapter.Server
