#pragma once

// An export whose README shows what it deploys: the picture of its own files, read back.

#include "export/target.h"

namespace halab::deploy {

inline constexpr char exportPicture[] = "cluster.svg";

/// exportDeployment(), with the picture beside README.md. Where its files give none, the README says why.
Result<Export> picturedExport(const Deployment& deployment, const Target& target, const Answers& answers);

} // namespace halab::deploy
