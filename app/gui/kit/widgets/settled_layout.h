#pragma once

namespace halab::app {

/// Carries out at once what layouts have put off. Each level of nested layouts puts it off for one more round of the
/// event loop, and what is painted in between has the heights of other widths.
void settleLayouts();

} // namespace halab::app
