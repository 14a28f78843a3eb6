#pragma once

namespace halab::app {

/// Processes all pending layout requests now. Each level of nested layouts otherwise takes one more event loop
/// iteration, and frames painted in between use heights computed for stale widths.
void flushLayoutRequests();

} // namespace halab::app
