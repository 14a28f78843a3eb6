#pragma once

#include "base/result.h"
#include "cli/commands.h"
#include "cluster/picture/sheet.h"

#include <functional>

namespace halab::app {

using PaintPng = std::function<Result<std::string>(const lab::picture::Sheet& sheet, bool isDark)>;

/// `halab draw`, in both programs. `halab` has no fonts and so no `png`: for one it becomes halab-window.
int drawPicture(const Arguments& arguments, const PaintPng& png);

} // namespace halab::app
