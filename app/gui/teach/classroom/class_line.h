#pragma once

#include "classroom/line.h"

namespace halab::app {

/// A student's way to a class through Qt's network access: sockets on a desktop, fetch in a browser. Clock and
/// randomness are the host's, which stays longer than the line.
classroom::Line classLine(Host& host, const Endpoint& place);

} // namespace halab::app
