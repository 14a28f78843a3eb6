#pragma once

// Adds a topology diagram to an export's README. The diagram is drawn by reading the exported files back.

#include "export/target.h"

namespace halab::convert {

inline constexpr char exportDiagramFileName[] = "cluster.svg";

/// Calls exportDeployment() and adds a topology diagram next to README.md. If the diagram cannot be drawn from the
/// exported files, the README says why.
Result<exports::ExportResult> exportWithDiagram(
    const deploy::Deployment& deployment, const exports::ExportTarget& target, const exports::ExportOptions& answers);

} // namespace halab::convert
