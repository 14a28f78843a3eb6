#pragma once

namespace halab::app {

class WindowPages;

/// Lets "Make it a pair" in the panel of an opened deployment show the pair page.
void connectPairPage(WindowPages& pages);

} // namespace halab::app
