#pragma once

namespace halab::app {

/// Processes pending layout requests now, for up to 16 levels of nested layouts. Otherwise each level takes another
/// event loop iteration. Frames painted in the meantime would use heights computed for stale widths.
void flushLayoutRequests();

} // namespace halab::app
