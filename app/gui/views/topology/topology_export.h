#pragma once

// Exports the topology diagram as a PNG or SVG file.

#include "base/result.h"
#include "cli/commands.h"
#include "cluster/picture/sheet.h"

#include <QString>

#include <functional>

class QWidget;

namespace halab::lab {
struct Exercise;
} // namespace halab::lab

namespace halab::app {

class TopologyView;

/// Saves the diagram to `path`, whose extension selects the format. A .png shows the entire diagram. An .svg has the
/// cards, frames and lines. Returns an error for any other extension, or if the view is empty.
Status writeTopologyImage(TopologyView& view, const QString& path);
/// Saves the image that `halab draw` makes of the nodes and the site of `design`.
Status writeDesignImage(const lab::Exercise& design, const QString& path);

/// Asks for a file name and lets `write` save the diagram as `format` ("SVG" or "PNG"); in a browser this is a
/// download. Shows any error to the user.
void saveImageAs(QWidget& parent, const QString& format, const std::function<Status(const QString& path)>& write);

/// Renders `sheet` and returns the PNG bytes, or an error if it is too large.
Result<std::string> renderSheetAsPng(const lab::picture::DiagramSheet& sheet);
/// Runs `halab draw` in the GUI executable, which has the fonts needed for PNG output. Returns the exit code.
int runDrawCommandWithFonts(const Arguments& arguments);

} // namespace halab::app
