#pragma once

// The helper process that creates containers for a lab. It runs in a user namespace, where it can create network
// namespaces, mount folders and start programs without root. The lab's own process cannot enter a user namespace,
// because it is multi-threaded.

namespace halab::loopback {

/// Runs the main loop of the helper process that owns the lab hosts' Linux namespaces. Executes commands
/// (helper_protocol.h) from `socket`, and exits when the other end closes. Exiting also kills all programs that the
/// helper started. Call it in a freshly forked process.
[[noreturn]] void runNamespaceHelper(int socket);

} // namespace halab::loopback
