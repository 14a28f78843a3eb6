#pragma once

// Adds a topology diagram to an export's README. The diagram is drawn by reading the exported files back.

#include "export/target.h"

namespace halab::deploy {

inline constexpr char exportPicture[] = "cluster.svg";

/// Calls exportDeployment() and adds the diagram next to README.md. If none can be drawn from the files, the README
/// says why.
Result<Export> picturedExport(const Deployment& deployment, const Target& target, const Answers& answers);

} // namespace halab::deploy
