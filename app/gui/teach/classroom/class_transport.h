#pragma once

// The HTTP transport between a student's window and the class server.

#include "classroom/class_transport.h"

namespace halab::app {

/// Creates the HTTP transport to the classroom server at `server`. The transport uses Qt's networking: sockets on a
/// desktop, fetch in a browser. `host` supplies the clock and random source, and must outlive the transport.
classroom::ClassTransport makeClassTransport(Host& host, const Endpoint& server);

} // namespace halab::app
