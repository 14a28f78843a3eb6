#pragma once

namespace halab::app {

class ClusterTools;
class LabController;

/// Makes the patch from the edited design to the files that it was opened from, and opens its dialog.
void openPatchDialog(LabController& controller, ClusterTools& tools);

} // namespace halab::app
