#pragma once

// Imports the YAML editor of base/edit, which exports use to modify the user's files.

#include "base/edit/yaml_editor.h"
#include "deploy/annotated_line.h"

namespace halab::deploy {

using edit::YamlEditor;
using edit::YamlPath;
using edit::operator/;

} // namespace halab::deploy
