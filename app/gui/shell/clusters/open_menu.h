#pragma once

namespace halab::app {

class WindowPages;

/// Lets the start page's Open… menu list the saved clusters and the files that were opened before, newest first.
void connectOpenMenu(WindowPages& pages);

} // namespace halab::app
