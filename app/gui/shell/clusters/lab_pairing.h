#pragma once

namespace halab::app {

class LabController;
class LabOpener;
class WindowPages;

/// Lets "Make it a pair" in the panel of an opened deployment show the pair page. If that changes the files,
/// going back opens them again.
void connectPairPage(LabController& controller, WindowPages& pages, LabOpener& labs);

} // namespace halab::app
