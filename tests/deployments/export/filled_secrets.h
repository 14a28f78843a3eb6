#pragma once

#include "deploy/production_pair.h"

namespace halab::test {

/// Exports as if the owner had filled in each secret file, so that no alert waits for one.
inline exports::ExportResult exportWithFilledSecrets(
    const FileTextsByPath& files, const std::string& target, exports::ExportOptions options = {})
{
    options.existingSecretFiles.insert_range(requestedSecretFiles(exportFiles(files, target, options).value()));
    return exportFiles(files, target, options).value();
}

} // namespace halab::test
