#pragma once

// The picture as a file.

#include "base/result.h"
#include "cli/commands.h"
#include "cluster/picture/sheet.h"

#include <QString>

namespace halab::app {

class TopologyView;

/// By the ending of `path`: PNG of all that the view shows, or SVG of its cards, frames and lines.
Status writePicture(TopologyView& view, const QString& path);
/// As "SVG" or "PNG". Asks for the file; in a browser it is a download. Tells of a failure itself.
void savePicture(TopologyView& view, const QString& format);

Result<std::string> pngOf(const lab::picture::Sheet& sheet);
/// `halab draw` in the program that has fonts.
int drawWithFonts(const Arguments& arguments);

} // namespace halab::app
