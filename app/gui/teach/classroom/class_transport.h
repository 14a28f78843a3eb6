#pragma once

// The HTTP transport between a student's window and the class server.

#include "classroom/class_transport.h"

namespace halab::app {

/// Creates a transport to the class at `server` that uses Qt's networking: sockets on a desktop, fetch in a browser. It
/// uses the clock and random source of `host`, which must outlive it.
classroom::ClassTransport makeClassTransport(Host& host, const Endpoint& server);

} // namespace halab::app
