#pragma once

// Adds a topology diagram to an export's README. The diagram is drawn by reading the exported files back.

#include "export/target.h"

namespace halab::deploy {

inline constexpr char exportDiagramFileName[] = "cluster.svg";

/// Calls exportDeployment() and adds a topology diagram next to README.md. If the diagram cannot be drawn from the
/// exported files, the README says why.
Result<ExportResult> exportWithDiagram(
    const Deployment& deployment, const ExportTarget& target, const ExportOptions& answers);

} // namespace halab::deploy
