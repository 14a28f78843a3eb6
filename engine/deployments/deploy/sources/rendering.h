#pragma once

// Lets the readers use the output of helm, kustomize and Docker Compose in place of their emulations. The output
// becomes an input file with a name such as "values.yaml <helm template>".

#include "deploy/sources/source.h"

#include <string>
#include <string_view>

namespace halab::deploy {

/// Runs `command` for the user's file `source`, and returns the name of its output in `input.files`. Returns an empty
/// string if rendering is switched off, or if the tool fails. A failure is added to `input.errors`.
std::string renderFile(DeploymentInput& input, const std::string& source, const RenderCommand& command);

/// Returns true if `name` was returned by renderFile().
bool isRenderedFile(std::string_view name);
/// Returns true if an edit of the input file `name` would not last, because it is the output of a tool.
bool isToolOutput(const DeploymentInput& input, const std::string& name);

/// Returns the gap for a key, tag or flag that only the real tool applies.
Gap notEmulatedGap(const std::string& feature, const SourceLocation& location, ServerAspect aspect = ServerAspect::All);

} // namespace halab::deploy
