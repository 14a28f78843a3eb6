#pragma once

// The `halab draw` subcommand, shared by the halab and halab-window executables.

#include "base/result.h"
#include "cli/commands.h"
#include "cluster/picture/sheet.h"

#include <functional>

namespace halab::app {

/// Renders a diagram and returns the bytes of the PNG file.
using PngRenderer = std::function<Result<std::string>(const lab::picture::DiagramSheet& sheet, bool isDark)>;

/// Runs `halab draw` and returns the exit code. The halab executable has no fonts and passes an empty `renderPng`; for
/// PNG output the process is then replaced by halab-window.
int drawDiagram(const Arguments& arguments, const PngRenderer& renderPng);

} // namespace halab::app
